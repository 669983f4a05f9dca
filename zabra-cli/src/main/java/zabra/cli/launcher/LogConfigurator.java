package zabra.cli.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.status.NopStatusListener;
import ch.qos.logback.core.util.FileSize;
import java.net.URL;
import java.util.Optional;

/**
 * Sets up logging unless there is a {@code logback.xml}; docs/operations.md lists the settings.
 * Logback finds this class as a service.
 *
 * <p>It does what a {@code logback.xml} could. But parsing one delays the start by a third of a
 * second.
 */
public final class LogConfigurator extends DefaultJoranConfigurator {
    /** Logs start failures to the file only. Standard error already shows them. */
    public static final String START_LOGGER = "zabra.start";

    /** The variable that names the directory of log files. */
    public static final String DIRECTORY = "ZOO_LOG_DIR";

    static final String DEFAULT_FILE = "zabra.log";

    /** This property is true in a server. Only a server locks its log file. */
    static final String OF_SERVER = "zabra.log.ofServer";

    private static final String FILE_SIZE_MAX = "50MB";
    private static final int OLD_FILES = 10;

    /** Limits the search, because a faulty file system may refuse every lock. */
    private static final int FILES_TRIED = 100;

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        // A check has the server's settings, but must not create or roll the server's files.
        boolean consoleOnly = Boolean.parseBoolean(setting("zabra.log.consoleOnly", ""));
        URL own = consoleOnly ? null : performMultiStepConfigurationFileSearch(false);
        Optional<String> broken = Optional.ofNullable(own).flatMap(LogbackFile::syntaxError);
        boolean custom = own != null && broken.isEmpty();
        String myid = setting("zabra.myid", "");
        if (custom && !myid.isEmpty()) {
            new MyidFilter(myid).install(context);
        }
        new EscapingFilter().install(context);
        if (custom) {
            return super.configure(context);
        }
        // Logback would tell the console about itself.
        context.getStatusManager().add(new NopStatusListener());
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(setting("zabra.log.level", "INFO")));
        context.getLogger("io.netty").setLevel(Level.WARN);
        // Its lines would mix with a command's output, and can quote a secret.
        context.getLogger("software.amazon").setLevel(Level.OFF);
        Logger start = context.getLogger(START_LOGGER);
        start.setAdditive(false);
        String directory = setting(DIRECTORY, "");
        String path = directory + "/" + setting("ZOO_LOG_FILE", DEFAULT_FILE);
        RollingFileAppender<ILoggingEvent> file =
                consoleOnly || directory.isEmpty() ? null : freeFile(directory, path);
        boolean failed = file != null && !file.isStarted();
        // Where there are files of the log, the system's journal need not have all of it, too.
        root.addAppender(console(consoleOnly, failed ? "" : setting("ZABRA_CONSOLE_LEVEL", "")));
        if (failed) {
            root.warn(
                    "{} cannot be written, so the whole log goes to standard output. Let this user"
                            + " write it, or change {}",
                    file.getFile(),
                    DIRECTORY);
        } else if (file != null) {
            root.addAppender(file);
            start.addAppender(file);
            if (!file.getFile().equals(path.strip())) {
                root.warn(
                        "Another server logs to {}, so this one logs to {}", path, file.getFile());
            }
        }
        broken.ifPresent(why -> root.warn("Using the default log settings, because {}", why));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private ConsoleAppender<ILoggingEvent> console(boolean ofCheck, String least) {
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        if (ofCheck) {
            // Standard output has the report, which may be JSON.
            console.setTarget("System.err");
        }
        if (!least.isEmpty()) {
            ThresholdFilter filter = new ThresholdFilter();
            filter.setLevel(least);
            filter.start();
            console.addFilter(filter);
        }
        start(console, "CONSOLE");
        return console;
    }

    /**
     * Opens the first file that no other server has: the usual one, then the one with ZooKeeper's
     * name, which contains the user and the host, then that name with a number.
     */
    private RollingFileAppender<ILoggingEvent> freeFile(String directory, String usual) {
        String own = directory + "/" + setting("zookeeper.log.file", DEFAULT_FILE);
        RollingFileAppender<ILoggingEvent> file = file(usual);
        for (int number = 1;
                number <= FILES_TRIED && file instanceof LockedLogFile locked && locked.isTaken();
                number++) {
            file.stop();
            file = file(number == 1 ? own : own.replaceFirst("(\\.log)?$", "-" + number + "$1"));
        }
        return file;
    }

    private RollingFileAppender<ILoggingEvent> file(String path) {
        RollingFileAppender<ILoggingEvent> file =
                Boolean.parseBoolean(setting(OF_SERVER, ""))
                        ? new LockedLogFile()
                        : new RollingFileAppender<>();
        file.setFile(path);
        SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
        size.setContext(getContext());
        size.setMaxFileSize(FileSize.valueOf(FILE_SIZE_MAX));
        size.start();
        file.setTriggeringPolicy(size);
        FixedWindowRollingPolicy names = new FixedWindowRollingPolicy();
        names.setContext(getContext());
        names.setParent(file);
        names.setFileNamePattern(path + ".%i");
        names.setMaxIndex(OLD_FILES);
        names.start();
        file.setRollingPolicy(names);
        start(file, "FILE");
        return file;
    }

    private void start(OutputStreamAppender<ILoggingEvent> appender, String name) {
        appender.setContext(getContext());
        appender.setName(name);
        appender.setEncoder(encoder());
        appender.start();
    }

    private Encoder<ILoggingEvent> encoder() {
        if (setting("zabra.log.format", "").equals("json")) {
            JsonEncoder json = new JsonEncoder();
            json.setContext(getContext());
            json.setWithFormattedMessage(true);
            json.setWithArguments(false);
            json.setWithContext(false);
            json.setWithSequenceNumber(false);
            json.start();
            return json;
        }
        LogLayout line = new LogLayout(setting("zabra.myid", ""));
        line.setContext(getContext());
        line.start();
        LayoutWrappingEncoder<ILoggingEvent> text = new LayoutWrappingEncoder<>();
        text.setContext(getContext());
        text.setLayout(line);
        text.start();
        return text;
    }

    /** A property of the context or of the system, or a variable of the environment. */
    private String setting(String name, String otherwise) {
        String value = getContext().getProperty(name);
        if (value == null) {
            value = System.getProperty(name);
        }
        if (value == null) {
            value = System.getenv(name);
        }
        return value == null ? otherwise : value;
    }
}
