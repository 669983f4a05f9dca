package zabra.cli.load;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.TypeConversionException;
import zabra.admin.survey.Result;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonRecords;
import zabra.peer.access.TypedIdentity;
import zabra.tools.connect.AdminClient;
import zabra.tools.load.LoadText;

/** A command that asks all servers, and prints one result. */
abstract class AdminCommand extends Subcommand {
    @Mixin final ConnectionOptions connection = new ConnectionOptions();

    interface Work<T extends Record> {
        Result<T> run(AdminClient servers) throws IOException, InterruptedException;
    }

    final <T extends Record> int show(Work<T> work, Function<Result<T>, List<String>> text)
            throws IOException, InterruptedException {
        return new Connections(connection)
                .administer(servers -> {
                    Result<T> result = work.run(servers);
                    report.result(
                            () -> JsonRecords.write(result).put("quorum", servers.hasQuorum()),
                            () -> String.join("\n", text.apply(result)));
                    LoadText.warnings(result).forEach(report::warn);
                    return 0;
                });
    }

    static final class SessionId implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (!text.matches("0x[0-9a-fA-F]{1,16}")) {
                throw new TypeConversionException(
                        "'" + text + "' is not a session id, such as 0x100a3f2c4d50001");
            }
            return text;
        }
    }

    static final class IdentityName implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            try {
                return TypedIdentity.parse(text).withoutSecret().toString();
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
