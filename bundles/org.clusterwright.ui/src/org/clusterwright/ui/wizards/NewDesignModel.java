package org.clusterwright.ui.wizards;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.diagram.MainDiagram;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.editing.edits.Identities;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.imports.machines.Machine;
import org.clusterwright.core.imports.machines.MachineAnswers;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Preferences;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.swt.widgets.Display;

/** The wizard's answers, the questions that follow from them, and their review a moment after the last change. */
final class NewDesignModel implements AutoCloseable {
	private static final long PAUSE = 250;
	private static final String LAST_STACK = "wizard.lastStack";

	/** The arrangements of the reviewed design's diagrams, and its summary. */
	record Diagrams(List<Scene> main, List<Scene> network, List<ReviewSummary.Topic> summary) {
		static final Diagrams NONE = new Diagrams(List.of(), List.of(), List.of());

		static Diagrams of(NewDesignReview review) {
			return review.design().root().map(Stacks::effective)
					.map(cluster -> new Diagrams(MainDiagram.arrangements(cluster), MainDiagram.ofNetwork(cluster),
							ReviewSummary.of(cluster)))
					.orElse(NONE);
		}
	}

	private final List<Runnable> listeners = new ArrayList<>();
	private final Display display = Display.getCurrent();
	private final Map<String, String> typed = new HashMap<>();
	/** One for the whole wizard, so that the preview keeps its serial numbers and MAC addresses. */
	private final String seed = Identities.newSeed();
	private Map<String, String> inherited = Map.of();
	private List<Machine> machines = List.of();
	private NewDesign draft;
	private NewDesign reviewed;
	private NewDesignReview review;
	private Diagrams diagrams = Diagrams.NONE;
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

	Diagrams diagrams() {
		return diagrams;
	}

	/** The next new design starts on this one's stack, unless the preferences name one. */
	void rememberStack() {
		Preferences.node().put(LAST_STACK, draft.question("stack").orElseThrow().value());
		Preferences.save();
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
		Preferences.stack().or(() -> StackName.of(Preferences.node().get(LAST_STACK, "")))
				.ifPresent(s -> answers.put("stack", s.toString()));
		Preferences.domain().ifPresent(d -> answers.put("domain", d));
		answers.putAll(inherited);
		answers.put(Identities.SEED, seed);
		MachineAnswers described = MachineAnswers.of(machines, answers, typed);
		NewDesign asked = described.draft();
		draft = asked;
		if (job != null) {
			job.cancel();
		}
		job = Job.createSystem(Messages.window, monitor -> {
			NewDesignReview found = described.addTo(NewDesignReview.of(asked, DesignServices.language(), monitor::isCanceled));
			if (!monitor.isCanceled() && !display.isDisposed()) {
				Diagrams drawn = Diagrams.of(found);
				display.asyncExec(() -> publish(asked, found, drawn));
			}
			return Status.OK_STATUS;
		});
		job.setPriority(Job.SHORT);
		job.schedule(review == null ? 0 : PAUSE);
		listeners.forEach(Runnable::run);
	}

	private void publish(NewDesign asked, NewDesignReview found, Diagrams drawn) {
		if (asked == draft) {
			review = found;
			diagrams = drawn;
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
