package org.clusterwright.ui.wizards;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.machines.Machine;
import org.clusterwright.core.machines.MachineAnswers;
import org.clusterwright.core.start.NewDesign;
import org.clusterwright.core.start.NewDesignReview;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Preferences;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.swt.widgets.Display;

/** The wizard's answers, the questions that follow from them, and their review a moment after the last change. */
final class NewDesignModel implements AutoCloseable {
	private static final long PAUSE = 250;

	private final List<Runnable> listeners = new ArrayList<>();
	private final Display display = Display.getCurrent();
	private final Map<String, String> typed = new HashMap<>();
	private Map<String, String> inherited = Map.of();
	private List<Machine> machines = List.of();
	private NewDesign draft;
	private NewDesign reviewed;
	private NewDesignReview review;
	private Job job;

	NewDesignModel() {
		rebuild();
	}

	NewDesign draft() {
		return draft;
	}

	boolean isAnswered() {
		return !typed.isEmpty() || !machines.isEmpty();
	}

	/** May be older than the answers. */
	Optional<NewDesignReview> review() {
		return Optional.ofNullable(review);
	}

	List<NewDesignReview.Remark> remarks() {
		return review().map(NewDesignReview::remarks).orElse(List.of());
	}

	boolean isSound() {
		return reviewed == draft && !review.hasErrors();
	}

	void onChange(Runnable listener) {
		listeners.add(listener);
	}

	void answer(Map<String, String> answers) {
		typed.putAll(answers);
		rebuild();
	}

	/** Takes another design's answers wherever the user has given none. */
	void inherit(Map<String, String> answers) {
		inherited = answers;
		rebuild();
	}

	/** Takes what the machines say wherever the user has given no answer. */
	void describe(List<Machine> read) {
		machines = read;
		rebuild();
	}

	private void rebuild() {
		Map<String, String> answers = new HashMap<>();
		Preferences.stack().ifPresent(s -> answers.put("stack", s.toString()));
		Preferences.domain().ifPresent(d -> answers.put("domain", d));
		answers.putAll(inherited);
		MachineAnswers described = MachineAnswers.of(machines, answers, typed);
		NewDesign asked = described.draft();
		draft = asked;
		if (job != null) {
			job.cancel();
		}
		job = Job.createSystem(Messages.window, monitor -> {
			NewDesignReview found = described.addTo(NewDesignReview.of(asked, DesignServices.language(), monitor::isCanceled));
			if (!monitor.isCanceled() && !display.isDisposed()) {
				display.asyncExec(() -> publish(asked, found));
			}
			return Status.OK_STATUS;
		});
		job.setPriority(Job.SHORT);
		job.schedule(review == null ? 0 : PAUSE);
		listeners.forEach(Runnable::run);
	}

	private void publish(NewDesign asked, NewDesignReview found) {
		if (asked == draft) {
			review = found;
			reviewed = asked;
			listeners.forEach(Runnable::run);
		}
	}

	@Override
	public void close() {
		job.cancel();
		listeners.clear();
	}
}
