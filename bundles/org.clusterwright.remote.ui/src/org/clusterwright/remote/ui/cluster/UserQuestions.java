package org.clusterwright.remote.ui.cluster;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.live.Place;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PlatformUI;

/** Puts the questions of a login to the user, one at a time. A dialog goes away when nobody wants its answer any more. */
final class UserQuestions implements SshQuestions {
	private static final ReentrantLock ASKING = new ReentrantLock();

	private final Place place;
	private final StoredPasswords stored;
	private final Supplier<Shell> parent;

	UserQuestions(Place place) {
		this(place, () -> Optional.ofNullable(PlatformUI.getWorkbench().getActiveWorkbenchWindow()).map(IWorkbenchWindow::getShell).orElse(null));
	}

	/** @param parent called on the UI thread */
	UserQuestions(Place place, Supplier<Shell> parent) {
		this.parent = parent;
		this.place = place;
		this.stored = new StoredPasswords(place);
	}

	@Override
	public boolean trusts(SshHost host, String keyType, String fingerprint) {
		return ask(shell -> new HostKeyDialog(shell, host, place, keyType, fingerprint)).filter(HostKeyDialog::isTrusted).isPresent();
	}

	@Override
	public Optional<String> secret(SecretRequest asked) {
		boolean storable = asked.kind() != SecretRequest.Kind.OTHER;
		if (storable && asked.again()) {
			stored.forget(asked);
		}
		Optional<String> known = storable && !asked.again() ? stored.get(asked) : Optional.empty();
		return known.or(() -> {
			Optional<SecretDialog> answered = ask(shell -> new SecretDialog(shell, asked, place)).filter(d -> d.secret() != null);
			answered.filter(SecretDialog::isToBeKept).ifPresent(d ->
					// The storage may want a password of its own first; the host does not wait for that.
					Job.createSystem(Messages.secret_keeping, (ICoreRunnable) monitor -> stored.keep(asked, d.secret())).schedule());
			return answered.map(SecretDialog::secret);
		});
	}

	@Override
	public void warn(String text) {
		// The connection keeps it, and the Cluster view shows it there.
	}

	/** Opens a dialog and waits for its end; absent when the answer is no longer wanted. */
	private <T extends Dialog> Optional<T> ask(Function<Shell, T> made) {
		try {
			ASKING.lockInterruptibly();
			try {
				return Optional.of(open(made));
			} finally {
				ASKING.unlock();
			}
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			return Optional.empty();
		}
	}

	private <T extends Dialog> T open(Function<Shell, T> made) throws InterruptedException {
		Display display = PlatformUI.getWorkbench().getDisplay();
		CompletableFuture<T> dialog = new CompletableFuture<>();
		CountDownLatch closed = new CountDownLatch(1);
		display.asyncExec(() -> {
			T opening = made.apply(parent.get());
			// Not complete when the answer is no longer wanted.
			if (dialog.complete(opening)) {
				opening.open();
			}
			closed.countDown();
		});
		try {
			closed.await();
			return dialog.join();
		} catch (InterruptedException e) {
			if (!dialog.cancel(false)) {
				display.asyncExec(() -> dialog.join().close());
			}
			throw e;
		}
	}
}
