package zabra.storage;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Notes the calls to its files, and reads only a few bytes at a time if a test wants that. */
final class WatchedDisk extends DelegatingDisk {
    /** What another process does to the files. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    int readBytesMax = Integer.MAX_VALUE;
    Step afterRead = () -> {};

    private final Map<String, List<List<Object>>> calls = new TreeMap<>();

    WatchedDisk(Disk disk) {
        super(disk);
    }

    /** The arguments of each call of that method. Both ways to open a file are "open". */
    List<List<Object>> calls(String method) {
        return calls.computeIfAbsent(method, _ -> new ArrayList<>());
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return watched(name, super.open(name));
    }

    @Override
    public DiskFile openForRead(String name) throws IOException {
        return watched(name, super.openForRead(name));
    }

    private DiskFile watched(String name, DiskFile file) {
        calls("open").add(List.of(name));
        return (DiskFile)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {DiskFile.class},
                        (_, method, arguments) -> {
                            if (method.getName().equals("read")) {
                                arguments[3] = Math.min((int) arguments[3], readBytesMax);
                            }
                            calls(method.getName())
                                    .add(arguments == null ? List.of() : List.of(arguments));
                            try {
                                Object result = method.invoke(file, arguments);
                                if (method.getName().equals("read")) {
                                    afterRead.run();
                                }
                                return result;
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }
}
