package zabra.cli.launcher;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.model.LoggerModel;
import ch.qos.logback.core.joran.event.SaxEventRecorder;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.model.AppenderModel;
import ch.qos.logback.core.model.AppenderRefModel;
import ch.qos.logback.core.model.ComponentModel;
import ch.qos.logback.core.model.ImportModel;
import ch.qos.logback.core.model.Model;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds faults in a {@code logback.xml} without starting its appenders. */
final class LogbackFile {
    private LogbackFile() {}

    /** Why logback cannot parse the file; empty if it can. */
    static Optional<String> syntaxError(URL file) {
        try {
            parse(file);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** A syntax error, or a missing class of an appender that is in use. */
    static Optional<String> problem(URL file) {
        try {
            List<Model> all =
                    Stream.ofNullable(parse(file)).flatMap(LogbackFile::withChildren).toList();
            List<String> used =
                    all.stream()
                            .filter(AppenderRefModel.class::isInstance)
                            .map(model -> ((AppenderRefModel) model).getRef())
                            .toList();
            return all.stream()
                    .filter(model ->
                            model instanceof ImportModel
                                    || (model instanceof AppenderModel appender
                                            && used.contains(appender.getName())))
                    .flatMap(LogbackFile::withChildren)
                    .map(LogbackFile::className)
                    .filter(LogbackFile::isMissing)
                    .findFirst()
                    .map(name ->
                            file.getPath()
                                    + ": the class "
                                    + name
                                    + " is missing; add its jar to CLASSPATH");
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** The names of the loggers that the file configures. Empty if it cannot be read. */
    static List<String> loggers(URL file) {
        try {
            return Stream.ofNullable(parse(file))
                    .flatMap(LogbackFile::withChildren)
                    .filter(LoggerModel.class::isInstance)
                    .map(model -> ((LoggerModel) model).getName())
                    .filter(Objects::nonNull)
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static Model parse(URL file) throws IOException {
        LoggerContext context = new LoggerContext();
        try (InputStream in = file.openStream()) {
            SaxEventRecorder recorder = new SaxEventRecorder(context);
            recorder.recordEvents(in);
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(context);
            return configurator.buildModelFromSaxEventList(recorder.getSaxEventList());
        } catch (IOException | JoranException e) {
            throw new IOException(
                    file.getPath()
                            + " cannot be read: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
    }

    private static Stream<Model> withChildren(Model model) {
        return Stream.concat(
                Stream.of(model), model.getSubModels().stream().flatMap(LogbackFile::withChildren));
    }

    private static String className(Model model) {
        return switch (model) {
            case ImportModel imported -> imported.getClassName();
            case ComponentModel component -> component.getClassName();
            default -> null;
        };
    }

    /** Names without a package come from imports. */
    private static boolean isMissing(String name) {
        return name != null
                && name.contains(".")
                && !name.contains("${")
                && LogbackFile.class.getResource("/" + name.replace('.', '/') + ".class") == null;
    }
}
