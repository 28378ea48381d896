package org.clusterwright.core.document;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * What a bundle's next.sh makes of a procedure. It is noted while the procedure is written, so that the script and the
 * document have one list of steps.
 */
public final class SiteScript {
	/** How the script takes the blocks of a document. */
	public enum Role {
		/** It leaves them to the reader. */
		READ,
		/** It shows each section that has commands or boxes, and waits until a person has done it. */
		BY_HAND,
		/** It runs the commands with {@link SiteStep.Order#LOCAL}. Their exit codes stand for the boxes. */
		LOCAL,
		/** The same with {@link SiteStep.Order#ORDERED}. */
		ORDERED
	}

	/** A note that stands before the block with this index. */
	public sealed interface Cue {
		int block();
	}

	public record RoleCue(int block, Role role) implements Cue {
	}

	public record StepCue(int block, SiteStep step) implements Cue {
	}

	private final IntSupplier blockCount;
	private final List<Cue> cues = new ArrayList<>();
	private Role role = Role.READ;

	public SiteScript(IntSupplier blockCount) {
		this.blockCount = blockCount;
	}

	/** Gives a role to the blocks that the writer adds, unless it gives them another itself. */
	public void as(Role inner, Runnable writer) {
		Role outer = role;
		change(inner);
		writer.run();
		change(outer);
	}

	public void skip(Runnable writer) {
		as(Role.READ, writer);
	}

	/** Has the script take these steps in the place of the blocks that the writer adds. */
	public void instead(Runnable writer, SiteStep... steps) {
		skip(writer);
		List.of(steps).forEach(this::add);
	}

	/** Adds a step that the document does not show in this form. One without nodes is left out. */
	public void add(SiteStep step) {
		if (!step.commands().isEmpty()) {
			cues.add(new StepCue(blockCount.getAsInt(), step));
		}
	}

	/** The cues since the last call. */
	public List<Cue> take() {
		List<Cue> taken = List.copyOf(cues);
		cues.clear();
		return taken;
	}

	private void change(Role other) {
		role = other;
		cues.add(new RoleCue(blockCount.getAsInt(), other));
	}
}
