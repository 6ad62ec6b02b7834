package example.packages;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Stores the documents that are missing, so running it again resumes an interrupted load.
public final class Loader {

    /// Receives the outcome for each document, on the loader's thread.
    public interface Listener {
        /// The document was already stored.
        void there(Document document);

        /// The key has a different value, which will be replaced.
        void differs(Document document);

        /// All lookups are complete; the missing documents are stored next.
        void looked();

        /// The document is durable.
        void stored(Document document);
    }

    private final Destination destination;
    private final int window;
    private final Listener listener;

    /// @param window the maximum number of in-flight requests
    public Loader(Destination destination, int window, Listener listener) {
        this.destination = destination;
        this.window = window;
        this.listener = listener;
    }

    /// Stores the documents that are missing.
    ///
    /// @throws CompletionException if a request fails, after all in-flight requests have completed
    public void load(List<Document> documents) {
        List<Document> missing = new ArrayList<>();
        pipeline(
                documents,
                document -> destination.get(document.key()),
                (document, found) -> {
                    if (found.isPresent() && found.get().equals(document.value())) {
                        listener.there(document);
                        return;
                    }
                    if (found.isPresent()) {
                        listener.differs(document);
                    }
                    missing.add(document);
                });
        listener.looked();
        pipeline(missing, destination::put, (document, _) -> listener.stored(document));
    }

    private record UnderWay<T>(Document document, CompletableFuture<T> answer) {}

    /// Sends one request per document, with up to `window` in flight.
    private <T> void pipeline(
            List<Document> documents,
            Function<Document, ? extends CompletableFuture<? extends T>> request,
            BiConsumer<Document, T> answered) {
        Queue<UnderWay<? extends T>> sent = new ArrayDeque<>();
        @Nullable RuntimeException failure = null;
        for (Document document : documents) {
            if (sent.size() == window) {
                failure = await(sent.remove(), answered);
            }
            if (failure != null) {
                break;
            }
            sent.add(new UnderWay<>(document, request.apply(document)));
        }
        while (!sent.isEmpty()) {
            @Nullable RuntimeException another = await(sent.remove(), answered);
            failure = failure == null ? another : failure;
        }
        if (failure != null) {
            throw failure;
        }
    }

    private static <T> @Nullable RuntimeException await(
            UnderWay<? extends T> underWay, BiConsumer<Document, T> answered) {
        T answer;
        try {
            answer = underWay.answer().join();
        } catch (CompletionException e) {
            return e;
        }
        answered.accept(underWay.document(), answer);
        return null;
    }
}
