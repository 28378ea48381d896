package org.clusterwright.model.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** The files that a {@code configure} block can be about. */
public enum ConfigFile {
	CIB("cib", "cib"), COROSYNC("corosync", ""),
	/** The section of a saved CIB that is state, not configuration. It is never loaded. */
	STATUS("status", "status");

	private final String word;
	private final String rootTag;
	private Vocabulary vocabulary;

	ConfigFile(String word, String rootTag) {
		this.word = word;
		this.rootTag = rootTag;
	}

	/** The file whose block an element is in. */
	public static Optional<ConfigFile> of(EObject element) {
		return switch (element) {
			case null -> Optional.empty();
			case Configure block -> Stream.of(values()).filter(f -> f.word.equals(block.getName())).findFirst();
			default -> of(element.eContainer());
		};
	}

	/** What follows {@code configure}. */
	public String word() {
		return word;
	}

	public synchronized Vocabulary vocabulary() {
		if (vocabulary == null) {
			vocabulary = this == STATUS ? CIB.vocabulary() : new Vocabulary(word + ".txt");
		}
		return vocabulary;
	}

	public Optional<Configure> block(Cluster design) {
		return Statements.all(design, Configure.class).stream().filter(c -> word.equals(c.getName())).findFirst();
	}

	/** The kind of element that a {@code configure} block, or a block inside it, describes. */
	public Vocabulary.Kind kind(Block block) {
		if (!(block instanceof ConfigEntry entry)) {
			return vocabulary().kind(rootTag);
		}
		Vocabulary.Kind parent = kind((Block) entry.eContainer());
		List<Vocabulary.Kind> path = vocabulary().path(parent, String.valueOf(entry.getKey()));
		return path.isEmpty() ? vocabulary().kind(parent.isSet() ? Vocabulary.PAIR : "?") : path.getLast();
	}

	/** Rewrites a tree in the short form that designs use. */
	void shorten(ConfigElement root) {
		if (this != COROSYNC) {
			CibShorthand.shorten(root);
		}
	}

	void expand(ConfigElement root) {
		if (this != COROSYNC) {
			CibShorthand.expand(root);
		}
	}

	/** A new element, in the short form. */
	ConfigElement blank(String tag, Origin origin) {
		ConfigElement element = new ConfigElement(tag, origin);
		return this != COROSYNC && CibShorthand.hasUsualId(tag) ? element.set("id", "") : element;
	}
}
