package zabra.server.administration.control;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operations;
import zabra.admin.operations.OwnWord;
import zabra.admin.reports.Reports;
import zabra.json.JsonRecords;
import zabra.network.client.Words;
import zabra.server.views.words.FourLetterWords;

/** Translates each {@link OwnWord}, and passes ZooKeeper's words on. Thread-safe. */
public record WordEntrance(FourLetterWords others, Dispatcher dispatcher) implements Words {

    private static final Map<Integer, OwnWord> OWN =
            Stream.of(OwnWord.values())
                    .collect(
                            Collectors.toMap(
                                    word ->
                                            ByteBuffer.wrap(
                                                            word.text()
                                                                    .getBytes(
                                                                            StandardCharsets
                                                                                    .US_ASCII))
                                                    .getInt(),
                                    word -> word));

    @Override
    public boolean isWord(int word) {
        return OWN.containsKey(word) || others.isWord(word);
    }

    @Override
    public boolean changes(int word) {
        return others.isWord(word) && others.changes(word);
    }

    @Override
    public int argumentBytes(int word) {
        return OWN.get(word) == OwnWord.BKUP ? Long.BYTES : others.argumentBytes(word);
    }

    @Override
    public String name(int word) {
        OwnWord own = OWN.get(word);
        return own == null ? others.name(word) : own.text();
    }

    @Override
    public byte[] answer(int word, long argument, Words.Sender sender) {
        OwnWord own = OWN.get(word);
        if (own == null) {
            return others.answer(word, argument);
        }
        Caller caller =
                new Caller(
                        sender.sameMachine()
                                ? Caller.Origin.WORD_FROM_THIS_MACHINE
                                : Caller.Origin.WORD,
                        sender.identities(),
                        0,
                        sender.address());
        return (own == OwnWord.BKUP ? noteBackup(caller, argument) : report(caller, own))
                .getBytes(StandardCharsets.UTF_8);
    }

    private String report(Caller caller, OwnWord word) {
        try {
            return JsonRecords.write(dispatcher.run(caller, word.operation().call())) + "\n";
        } catch (AdminException e) {
            return e.isRefusal()
                    ? word.text() + " is not executed because it is not in the whitelist.\n"
                    : "";
        }
    }

    private String noteBackup(Caller caller, long argument) {
        String age =
                new String(
                        ByteBuffer.allocate(Long.BYTES).putLong(argument).array(),
                        StandardCharsets.US_ASCII);
        Operation<?, Reports.None> note =
                switch (age.charAt(0)) {
                    case 'y', 'n' -> Operations.NOTE_STORE;
                    case 'r' -> Operations.NOTE_REACH;
                    default -> Operations.NOTE_BACKUP;
                };
        try {
            dispatcher.run(caller, new Call<>(note, "/" + age));
            return OwnWord.NOTED;
        } catch (AdminException e) {
            return e.isRefusal() ? "" : "bkup is only for zabra backup.\n";
        }
    }
}
