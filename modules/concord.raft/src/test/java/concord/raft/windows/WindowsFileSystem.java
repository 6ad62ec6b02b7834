package concord.raft.windows;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The paths of [WindowsProvider]: real ones, without the characters that Windows forbids.
final class WindowsFileSystem extends FileSystem {

    static final Set<String> VIEWS = Set.of("basic", "owner", "acl");

    private final WindowsProvider provider;
    private final FileSystem real;

    WindowsFileSystem(WindowsProvider provider, FileSystem real) {
        this.provider = provider;
        this.real = real;
    }

    private record Wrapped(WindowsFileSystem system, Path real) implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object self, Method method, Object @Nullable [] given)
                throws Throwable {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(self, method, given);
            }
            Object[] arguments =
                    Stream.of(given == null ? new Object[0] : given)
                            .map(it -> it instanceof Path path ? unwrap(path) : it)
                            .toArray();
            try {
                Object result = method.invoke(real, arguments);
                return result instanceof Path path
                        ? system.wrap(path)
                        : result instanceof FileSystem ? system : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    Path wrap(Path path) {
        return proxy(Path.class, new Wrapped(this, path));
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        ClassLoader loader = WindowsFileSystem.class.getClassLoader();
        return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
    }

    static Path unwrap(Path path) {
        return path instanceof Proxy ? ((Wrapped) Proxy.getInvocationHandler(path)).real : path;
    }

    @Override
    public Path getPath(String first, String... more) {
        Path path = real.getPath(first, more);
        if (path.toString().chars().anyMatch(c -> c < ' ' || "<>:\"|?*".indexOf(c) >= 0)) {
            throw new InvalidPathException(path.toString(), "Windows forbids a character");
        }
        return wrap(path);
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return VIEWS;
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return real.getSeparator();
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        throw new UnsupportedOperationException();
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        return real.getPathMatcher(pattern);
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        return real.getUserPrincipalLookupService();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }
}
