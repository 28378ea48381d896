package org.clusterwright.ui;

import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.jface.operation.IRunnableWithProgress;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.PlatformUI;

/** Waits for work that the user asked for and that must be done before anything else: off the UI thread, with progress when it takes long, and a way to give up. */
public final class Waiting {
	private static final int STEP_MILLIS = 20;

	private Waiting() {
	}

	/** Absent when the user gave up, or the work failed, which is logged. {@code work} is told whether it was given up. */
	public static <T> Optional<T> on(String task, Function<BooleanSupplier, T> work) {
		if (Display.getCurrent() == null) {
			return Optional.of(work.apply(() -> false));
		}
		AtomicBoolean given = new AtomicBoolean();
		Optional<T> result = until(task, CompletableFuture.supplyAsync(() -> work.apply(given::get)));
		given.set(result.isEmpty());
		return result;
	}

	/** As {@link #on}, for work that is already under way. The event loop keeps running. */
	public static <T> Optional<T> until(String task, CompletableFuture<T> result) {
		try {
			run(monitor -> await(task, result, monitor));
			return Optional.of(result.join());
		} catch (InvocationTargetException | CompletionException e) {
			ILog.of(Waiting.class).error(task, e.getCause());
			return Optional.empty();
		} catch (InterruptedException e) {
			return Optional.empty();
		}
	}

	/** The workbench shows no progress over a modal dialog, so a wizard that has a bar shows it itself. */
	private static void run(IRunnableWithProgress waiting) throws InvocationTargetException, InterruptedException {
		Shell active = Display.getCurrent().getActiveShell();
		if (active != null && active.getData() instanceof WizardDialog dialog && dialog.getCurrentPage() != null
				&& dialog.getCurrentPage().getWizard().needsProgressMonitor()) {
			dialog.run(true, true, waiting);
		} else {
			PlatformUI.getWorkbench().getProgressService().busyCursorWhile(waiting);
		}
	}

	private static void await(String task, CompletableFuture<?> result, IProgressMonitor monitor) throws InvocationTargetException, InterruptedException {
		monitor.beginTask(task, IProgressMonitor.UNKNOWN);
		while (true) {
			try {
				result.get(STEP_MILLIS, TimeUnit.MILLISECONDS);
				return;
			} catch (TimeoutException e) {
				if (monitor.isCanceled()) {
					throw new InterruptedException();
				}
			} catch (ExecutionException e) {
				throw new InvocationTargetException(e.getCause());
			}
		}
	}
}
