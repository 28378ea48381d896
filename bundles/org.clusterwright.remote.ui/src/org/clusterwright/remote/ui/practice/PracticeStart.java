package org.clusterwright.remote.ui.practice;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.practice.PracticeHost;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.DecisionDialog.Answer;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.core.commands.common.CommandException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.custom.BusyIndicator;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.handlers.IHandlerService;

/** The questions between "Practice" and the first boot. Most of the time there is none. */
public final class PracticeStart {
	private static final String WHAT_IF_VIEW = "org.clusterwright.ui.whatIf";
	private static final String PREDICT = "practice.predict";
	private static final Answer CANCEL = new Answer("practice.cancel", IDialogConstants.CANCEL_LABEL);

	private final IWorkbenchWindow window;
	private final Practice practice;
	private final Runnable show;

	private PracticeStart(IWorkbenchWindow window, Practice practice, Runnable show) {
		this.window = window;
		this.practice = practice;
		this.show = show;
	}

	/** @param show turns the window to the practice cluster; called once it is running or starting */
	public static void begin(IWorkbenchWindow window, OpenDesign design, Runnable show) {
		if (design.file().isEmpty()) {
			MessageDialog.openInformation(window.getShell(), Messages.title, Messages.start_unsaved);
			return;
		}
		if (!ReadyDesign.awaitCheck(design)) {
			return;
		}
		Practice practice = Practice.of(design.file().get());
		practice.find(() -> new PracticeStart(window, practice, show).decide(design.session().flatMap(ClusterSession::current)));
	}

	/**
	 * Boots another text than the design's own. It asks before it replaces a running cluster.
	 *
	 * @param own  the stack that the text names
	 * @param show called once it is starting
	 */
	public static void beginWith(IWorkbenchWindow window, Practice practice, String text, Stack own, Runnable show) {
		practice.find(() -> {
			if (practice.running().isEmpty() || DecisionDialog.confirms(window.getShell(), Messages.title,
					Messages.start_replaceAsk, Messages.start_replace)) {
				new PracticeStart(window, practice, show).start(text, own);
			}
		});
	}

	private void decide(Optional<ClusterSnapshot> snapshot) {
		Optional<ClusterSnapshot> whole = snapshot.filter(s -> s.design().isWhole() && s.effective().isPresent());
		if (practice.phase() instanceof Practice.Phase.Off) {
			whole.ifPresentOrElse(this::start, () -> MessageDialog.openInformation(window.getShell(), Messages.title, snapshot.isEmpty() ? Messages.start_reading : Messages.start_syntax));
		} else if (whole.isPresent() && practice.running().filter(r -> !r.cluster().isOf(whole.get().design().text())).isPresent()) {
			askAboutChange(whole.get());
		} else {
			show.run();
		}
	}

	private void askAboutChange(ClusterSnapshot snapshot) {
		Answer plan = new Answer("practice.plan", Messages.start_plan);
		Answer restart = new Answer("practice.restart", Messages.start_restart);
		String answer = ask(Messages.start_changed, plan, new Answer("practice.continue", Messages.start_continue), restart);
		if (answer.equals(restart.id())) {
			start(snapshot);
			return;
		}
		show.run();
		if (answer.equals(plan.id())) {
			try {
				window.getService(IHandlerService.class).executeCommand("org.clusterwright.remote.ui.planChanges", null);
			} catch (CommandException e) {
				ILog.of(PracticeStart.class).error(e.getMessage(), e);
			}
		}
	}

	private void start(ClusterSnapshot snapshot) {
		start(snapshot.design().text(), snapshot.effective().orElseThrow().stack());
	}

	private void start(String text, Stack own) {
		if (PracticeHost.whyImpossible().isPresent()) {
			MessageDialog.openInformation(window.getShell(), Messages.title, PracticeHost.whyImpossible().get());
			return;
		}
		Optional<StackName> stack = PracticePlan.runs(own) ? Optional.of(own.name()) : practice.running().map(r -> r.cluster().plan().stack()).or(() -> otherStack(own));
		if (stack.isPresent() && acceptsLimits(text, stack.get()) && mayBuildImage()) {
			practice.start(text, stack.get());
			show.run();
		}
	}

	private boolean acceptsLimits(String text, StackName stack) {
		List<String> limits = new ArrayList<>();
		BusyIndicator.showWhile(CompletableFuture.runAsync(() -> {
			try {
				limits.addAll(PracticePlan.of(DesignServices.language().on(stack).parse(text)).unsimulated());
			} catch (PracticeException e) {
				// The start says why it is impossible.
			}
		}));
		Answer boot = new Answer("practice.anyway", Messages.start_anyway);
		return limits.isEmpty() || ask(Messages.start_limits + "\n\n" + String.join("\n", limits).replace("&", "&&"), boot, CANCEL).equals(boot.id());
	}

	private Optional<StackName> otherStack(Stack own) {
		List<Answer> answers = new ArrayList<>();
		PracticePlan.stacks().forEach(name -> answers.add(new Answer(name.toString(), NLS.bind(Messages.stack_on, name))));
		answers.add(new Answer(PREDICT, Messages.stack_predict));
		answers.add(CANCEL);
		String answer = ask(NLS.bind(Messages.stack_ask, own.name()), answers.toArray(Answer[]::new));
		if (answer.equals(PREDICT)) {
			try {
				window.getActivePage().showView(WHAT_IF_VIEW);
			} catch (PartInitException e) {
				PracticeDialogs.failed(Messages.failed_predict, e.getMessage());
			}
		}
		return StackName.of(answer);
	}

	/** Nothing is downloaded without asking, and nobody is asked whose machine could not boot the image. */
	private boolean mayBuildImage() {
		Answer build = new Answer("practice.build", Messages.image_build);
		try {
			return !PracticeHost.needsImage()
					|| isHostFit() && ask(Messages.image_ask, build, CANCEL).equals(build.id());
		} catch (IOException e) {
			PracticeDialogs.failed(Messages.failed_start, IoMessages.of(e));
			return false;
		}
	}

	private boolean isHostFit() {
		List<String> obstacles = new ArrayList<>();
		try {
			window.getWorkbench().getProgressService().busyCursorWhile(monitor -> {
				try {
					obstacles.addAll(PracticeHost.obstacles());
				} catch (IOException e) {
					obstacles.add(IoMessages.of(e));
				}
			});
		} catch (InvocationTargetException e) {
			throw new IllegalStateException(e.getCause());
		} catch (InterruptedException e) {
			return false;
		}
		if (!obstacles.isEmpty()) {
			PracticeDialogs.failed(Messages.failed_start, String.join("\n", obstacles));
		}
		return obstacles.isEmpty();
	}

	private String ask(String message, Answer... answers) {
		return DecisionDialog.ask(window.getShell(), MessageDialog.QUESTION, Messages.title, message, answers);
	}
}
