package org.clusterwright.model.guesses;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;

/**
 * A fact that import has worked out rather than read. A design lists them after {@code guessed}, and what import has
 * not seen at all after {@code not-imported}. Everything else was read, or written by a person.
 */
public enum ImportGuess {
	STACK("stack", "the stack is a guess of import"),
	PACEMAKER_VERSION("pacemaker-version", "Pacemaker's version is a guess of import"),
	COROSYNC_VERSION("corosync-version", "corosync's version is a guess of import"),
	COROSYNC_CONF("corosync.conf", "import worked out corosync.conf from the text of pcs"),
	NODES("nodes", "import found no list of the nodes, and guessed that the text mentions them all"),
	NODE_NAMES("node-names", "import guessed which names and addresses belong to the same node"),
	SET_ORDER("set-order", "import guessed the order of the resources in a set, which pcs lists alphabetically"),
	GROUP_MEMBERS("group-members", "import guessed the members of the groups from a text without indentation"),
	PROVIDERS("providers", "import guessed the provider of an agent"),
	META_ATTRIBUTES("meta-attributes", "import guessed what some meta attributes belong to"),
	PUSHED("pushed", "import guessed that the changes to a file of pcs were pushed to the cluster"),
	CONDITIONS("conditions", "import guessed that the commands in conditions and functions have run once"),
	ADDRESSES("addresses", "import guessed a node's address or the prefix of a network"),
	DISKS("disk-layout", "import guessed where partitions start, or that all nodes have the same ones"),
	VOLUME_LIST("volume-list", "import guessed that all nodes have the same volume_list");

	/** Those that put something into the CIB that may start services in another way than the cluster does. */
	public static final Set<ImportGuess> OF_STARTS = Set.of(SET_ORDER, GROUP_MEMBERS, PROVIDERS);

	private static final String KEY = "guessed";

	private final String word;
	private final String clause;

	ImportGuess(String word, String clause) {
		this.word = word;
		this.clause = clause;
	}

	public static SettingSpec setting() {
		return SettingSpec.of(KEY, new ValueType.Word(Stream.of(values()).map(guess -> guess.word).toList()),
				"What import has guessed. Problems and predictions that rest on it say so. Delete what you have "
						+ "checked", "clusterwright import").many();
	}

	/** A fresh set. */
	public static Set<ImportGuess> in(Cluster design) {
		Set<ImportGuess> found = EnumSet.noneOf(ImportGuess.class);
		for (Effective<String> written : Settings.list(design, KEY)) {
			Stream.of(values()).filter(guess -> guess.word.equals(written.value())).forEach(found::add);
		}
		return found;
	}

	/** For a design whose stack a person has chosen. */
	public static void removeVersions(Cluster design) {
		Set<ImportGuess> all = in(design);
		if (all.removeAll(Set.of(STACK, PACEMAKER_VERSION, COROSYNC_VERSION))) {
			write(design, all);
		}
	}

	public void addTo(Cluster design) {
		Set<ImportGuess> all = in(design);
		all.add(this);
		write(design, all);
	}

	private static void write(Cluster design, Set<ImportGuess> all) {
		List<Statement> statements = design.getStatements();
		Settings.find(design, KEY).ifPresent(statements::remove);
		if (all.isEmpty()) {
			return;
		}
		Setting setting = DesignFactory.eINSTANCE.createSetting();
		setting.setKey(KEY);
		for (ImportGuess guess : all) {
			TextValue value = DesignFactory.eINSTANCE.createTextValue();
			value.setText(guess.word);
			setting.getValues().add(value);
		}
		statements.add(Settings.find(design, "stack").map(statements::indexOf).orElse(-1) + 1, setting);
	}

	/** As a design writes it. */
	public String word() {
		return word;
	}

	/** Says what was guessed, without a final period. */
	public String clause() {
		return clause;
	}
}
