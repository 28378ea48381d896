package org.clusterwright.apply.step;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.text.WordList;

/** Something that a step does on the nodes. Performing it again does no harm. */
public interface Action {
	/** @throws Refusal if it fails on a node */
	void perform(Site site) throws IOException;

	/** It has no default, so that nothing counts as harmless because nobody has thought about it. */
	Risk risk();

	/** Those on which it works. */
	default List<String> nodes() {
		return List.of();
	}

	/** What it does to the cluster, apart from what Pacemaker then does to the resources. */
	default Effect effect() {
		return Effect.NONE;
	}

	/** What a preview shows of it for each of its nodes. */
	default List<String> commandLines() {
		return List.of();
	}

	/** Itself, or those that it is made of. */
	default List<Action> parts() {
		return List.of(this);
	}

	/** Tells a person how to do the same, in the directory of the new bundle. */
	void describe(DocumentBuilder out);

	/** The caption of commands in a runbook. */
	static String on(List<String> nodes) {
		return "On " + WordList.of(nodes.stream().map(RichText::value).toList()) + ":";
	}
}
