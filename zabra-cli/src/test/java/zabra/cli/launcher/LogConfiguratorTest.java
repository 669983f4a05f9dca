package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.read.ListAppender;
import ch.qos.logback.core.rolling.RollingFileAppender;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogConfiguratorTest {
    private static final String CONSOLE = "CONSOLE";

    @TempDir Path directory;

    private static LoggerContext configured(Map<String, String> settings) {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        settings.forEach(context::putProperty);
        LogConfigurator configurator = new LogConfigurator();
        configurator.setContext(context);
        configurator.configure(context);
        return context;
    }

    private static OutputStreamAppender<ILoggingEvent> appender(
            LoggerContext context, String logger, String name) {
        return (OutputStreamAppender<ILoggingEvent>) context.getLogger(logger).getAppender(name);
    }

    private static String line(Encoder<ILoggingEvent> encoder, ILoggingEvent event) {
        return new String(encoder.encode(event), StandardCharsets.UTF_8);
    }

    private static LoggingEvent event(
            LoggerContext context, String logger, Level level, Throwable thrown) {
        Object[] values = {"\"a\"\n"};
        return new LoggingEvent("", context.getLogger(logger), level, "Lost {}", thrown, values);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.B", "B", "a.b.C$D"})
    void linesAreThoseOfAPattern(String logger) {
        LoggerContext context = configured(Map.of("zabra.myid", "3"));
        PatternLayoutEncoder expected = new PatternLayoutEncoder();
        expected.setContext(context);
        expected.setPattern("%d{ISO8601} [myid:3] - %-5p [%t:%c{0}@1] - %m%n");
        expected.start();
        Encoder<ILoggingEvent> own =
                appender(context, Logger.ROOT_LOGGER_NAME, CONSOLE).getEncoder();
        Exception thrown = new IllegalStateException("b", new IOException("c"));
        thrown.addSuppressed(new UncheckedIOException(new IOException()));
        for (Level level : new Level[] {Level.WARN, Level.ERROR, Level.TRACE}) {
            for (Throwable each : new Throwable[] {null, thrown}) {
                ILoggingEvent event = event(context, logger, level, each);
                assertThat(line(own, event)).isEqualTo(line(expected, event));
            }
        }
    }

    @Test
    void linesAreJsonOnRequest() {
        LoggerContext context = configured(Map.of("zabra.log.format", "json"));
        Encoder<ILoggingEvent> encoder =
                appender(context, Logger.ROOT_LOGGER_NAME, CONSOLE).getEncoder();
        assertThat(line(encoder, event(context, "a.B", Level.WARN, null)))
                .contains("\"level\":\"WARN\"", "\"formattedMessage\":\"Lost \\\"a\\\"\\n\"")
                .matches("\\{[^\n]*\\}\n");
    }

    @Test
    void withoutAWritableFileTheConsoleGetsTheWholeLog() throws IOException {
        Path logs = Files.createFile(directory.resolve("file")).resolve("logs");
        LoggerContext context =
                configured(
                        Map.of(
                                LogConfigurator.DIRECTORY,
                                logs.toString(),
                                "ZABRA_CONSOLE_LEVEL",
                                "OFF"));
        assertThat(
                        appender(context, Logger.ROOT_LOGGER_NAME, CONSOLE)
                                .getCopyOfAttachedFiltersList())
                .isEmpty();
    }

    private LoggerContext logging(boolean ofServer) {
        return configured(
                Map.of(
                        LogConfigurator.DIRECTORY,
                        directory.toString(),
                        LogConfigurator.OF_SERVER,
                        Boolean.toString(ofServer),
                        "zookeeper.log.file",
                        "host.log",
                        "ZABRA_CONSOLE_LEVEL",
                        "OFF"));
    }

    @Test
    void serversWithOneDirectoryHaveAFileEach() {
        LoggerContext first = logging(true);
        ((RollingFileAppender<?>) appender(first, Logger.ROOT_LOGGER_NAME, "FILE")).rollover();
        List<LoggerContext> servers = List.of(first, logging(true), logging(true));
        for (int i = 0; i < servers.size(); i++) {
            servers.get(i).getLogger("a.B").info("line {}", i);
        }
        servers.forEach(LoggerContext::stop);

        assertThat(directory.resolve("zabra.log")).content().hasLineCount(1).contains("line 0");
        assertThat(directory.resolve("host.log")).content().contains("Another server", "line 1");
        assertThat(directory.resolve("host-2.log")).content().contains("line 2");
    }

    @Test
    void aServerKeepsTheUsualNameAfterARestartAndBesideACommand() {
        LoggerContext command = logging(false);
        logging(true).stop();
        logging(true).stop();
        command.stop();
        assertThat(directory.toFile().list()).containsExactly("zabra.log");
    }

    @Test
    void filesHaveTheLogAndWhyAServerDidNotStart() throws IOException {
        LoggerContext context =
                configured(
                        Map.of(
                                LogConfigurator.DIRECTORY,
                                directory.toString(),
                                "ZABRA_CONSOLE_LEVEL",
                                "OFF",
                                "zabra.log.level",
                                "DEBUG"));
        context.getLogger("zabra.Some").debug("first");
        context.getLogger("io.netty.Some").info("unwanted");
        context.getLogger(LogConfigurator.START_LOGGER).error("second");
        context.stop();
        assertThat(Files.readAllLines(directory.resolve("zabra.log")))
                .hasSize(2)
                .anyMatch(line -> line.endsWith("Some@1] - first"))
                .anyMatch(line -> line.endsWith("start@1] - second"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientsTextStaysInItsLineWithAnyAppender(boolean reloaded) {
        LoggerContext context = configured(Map.of("ZABRA_CONSOLE_LEVEL", "OFF"));
        if (reloaded) {
            context.reset();
        }
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        Logger log = context.getLogger("a.B");
        log.setLevel(Level.INFO);
        log.addAppender(events);
        String text = "a\n\t\u001b\u009b{}";
        Exception suppressing = new IOException();
        suppressing.addSuppressed(new IOException(text));

        log.debug(text);
        log.warn(text);
        log.warn("{}", text);
        log.warn("{} {} {}", 1, 2, List.of(text));
        log.warn("failed", new IOException("outer", new IOException(text)));
        log.warn("{} failed", 1, suppressing);

        assertThat(events.list)
                .hasSize(5)
                .extracting(new LogLayout("")::doLayout)
                .allSatisfy(line ->
                        assertThat(line)
                                .contains("a\\u000a\\u0009\\u001b\\u009b{}")
                                .doesNotContain("\u001b"));
    }
}
