package org.clusterwright.apply.step;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;

/** What a part of a step does to the cluster, so that the states between the steps can be known beforehand. */
public sealed interface StepTransition {
	/** @param text empty if the file is removed */
	record Written(String node, String path, Optional<String> text) implements StepTransition {
	}

	/** The node's files of that kind are read. */
	record InEffect(String node, FileKind kind) implements StepTransition {
	}

	record Rebooted(List<String> nodes) implements StepTransition {
	}

	/** The cluster stops on these nodes. */
	record Left(List<String> nodes) implements StepTransition {
	}

	/** The cluster starts on these nodes. */
	record Joined(List<String> nodes) implements StepTransition {
	}

	/** The live CIB becomes this one. */
	record Loaded(CibElement cib) implements StepTransition {
	}
}
