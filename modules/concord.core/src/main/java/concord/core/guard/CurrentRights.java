package concord.core.guard;

import static concord.core.WriteOutcome.NOT_APPLIED;

import concord.core.BackupDownload;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Watcher;
import concord.core.request.Attachments;
import concord.core.request.BackupRequest;
import concord.core.request.Context;
import concord.core.request.Futures;
import concord.core.request.Handler;
import concord.core.request.HoldRequest;
import concord.core.request.KeyRequest;
import concord.core.request.Request;
import concord.core.store.Calls;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Holds requests to the rights that the cluster has agreed on, although the [Authorizer] sees only
/// those that this member has applied. [Enforcement] says how.
record CurrentRights(Authorizer authorizer, Calls calls) implements Handler {

    private Caller caller() {
        return authorizer.caller();
    }

    @Override
    public Attachments attachments() {
        return authorizer.next().attachments();
    }

    @Override
    public boolean hasEnded() {
        return authorizer.next().hasEnded();
    }

    @Override
    public Optional<Entry> read(Key key, Context context) {
        KeyRequest.Read request = new KeyRequest.Read(key);
        check(request, context);
        Optional<Entry> entry = authorizer.next().read(key, context);
        authorizer.check(request, context);
        return entry;
    }

    @Override
    public <R> R handle(Request<R> request, Context context) {
        if (request instanceof HoldRequest<R> hold) {
            return handle(hold.write(), context);
        }
        return switch (Enforcement.of(request)) {
            case READ -> read(request, context);
            case WRITE -> write(request, context);
            case ADMINISTRATION -> administer(request, context);
            case RESCUE -> rescue(request, context);
        };
    }

    /// A right may have just been granted through a member that is ahead of this one.
    private void check(Request<?> request, Context context) {
        try {
            authorizer.check(request, context);
        } catch (ConcordException.Forbidden e) {
            calls.awaitBarrier(context);
            authorizer.check(request, context);
        }
    }

    private void checkWrite(Request<?> request, Context context) {
        try {
            authorizer.check(request, context);
        } catch (ConcordException.Forbidden e) {
            calls.awaitBarrierToWrite(context);
            authorizer.check(request, context);
        }
    }

    /// The second check sees rights that are at least as new as the answer.
    private <R> R read(Request<R> request, Context context) {
        check(request, context);
        R answer = authorizer.handle(request, context);
        try {
            authorizer.check(request, context);
            return answer;
        } catch (ConcordException e) {
            if (answer instanceof Stream<?> stream) {
                stream.close();
            } else if (answer instanceof Watcher watcher) {
                watcher.close();
            } else if (answer instanceof BackupDownload download) {
                download.close();
            }
            throw e;
        }
    }

    private <R> R rescue(Request<R> request, Context context) {
        if (needsBarrier()) {
            calls.awaitMajority(context);
        }
        return read(request, context.reading(Consistency.EVENTUAL));
    }

    /// A server without authentication can be examined while it has no leader.
    private boolean needsBarrier() {
        return !caller().isAnonymous() || calls.engine().status().problem().isEmpty();
    }

    /// A member that has applied the refusal of a permit has caught up with the reason.
    private <R> R write(Request<R> request, Context context) {
        long start = System.nanoTime();
        Context left = context;
        while (true) {
            Context permitted = permitted(left);
            checkWrite(request, left);
            try {
                return authorizer.handle(request, permitted);
            } catch (ConcordException.Unauthorized e) {
                caller().requireValid();
                Duration rest = context.timeout().minusNanos(System.nanoTime() - start);
                if (!rest.isPositive()) {
                    throw ConcordException.Timeout.ofUnsentWrite(context.timeout());
                }
                left = context.timeout(rest);
            }
        }
    }

    /// Precedes the check of a write.
    private Context permitted(Context context) {
        return context.permitted(caller().gate().permit(caller()));
    }

    @SuppressWarnings("unchecked") // a restore takes the place of one
    private <R> R administer(Request<R> request, Context context) {
        Runnable check =
                () -> {
                    if (needsBarrier()) {
                        calls.awaitBarrier(context.reading(Consistency.STRONG));
                    }
                    authorizer.check(request, context);
                };
        check.run();
        return authorizer.handle(
                request instanceof BackupRequest.RestoreFile(InputStream file)
                        ? (Request<R>) new BackupRequest.RestoreFile(new Upload(file, check))
                        : request,
                context);
    }

    /// A file that may take hours to arrive, so its sender is checked again at its end.
    private static final class Upload extends FilterInputStream {

        private final Runnable check;

        Upload(InputStream file, Runnable check) {
            super(file);
            this.check = check;
        }

        @Override
        public int read() throws IOException {
            return checked(in.read());
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            return checked(in.read(bytes, from, length));
        }

        private int checked(int read) {
            if (read < 0) {
                check.run();
            }
            return read;
        }
    }

    /// A pipelined write is not repeated, because later ones could overtake it.
    @Override
    public <R> CompletableFuture<R> begin(Request.Pipelined<R> request, Context context) {
        if (Enforcement.of(request) == Enforcement.READ) {
            authorizer.check(request, context);
            return authorizer
                    .begin(request, context)
                    .thenApply(answer -> {
                        authorizer.check(request, context);
                        return answer;
                    });
        }
        var told = new CompletableFuture<R>();
        Context permitted = permitted(context).until(told::isDone);
        checkWrite(request, context);
        var _ =
                authorizer
                        .begin(request, permitted)
                        .exceptionallyCompose(this::failed)
                        .handle((result, thrown) ->
                                thrown == null
                                        ? told.complete(result)
                                        : told.completeExceptionally(Futures.cause(thrown)));
        return told;
    }

    private <R> CompletableFuture<R> failed(Throwable thrown) {
        Throwable cause = Futures.cause(thrown);
        return CompletableFuture.failedFuture(
                cause instanceof ConcordException.Unauthorized && caller().isValid()
                        ? new ConcordException.Unavailable(cause.getMessage() + ", so try again")
                                .withOutcome(NOT_APPLIED)
                        : cause);
    }
}
