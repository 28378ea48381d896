package org.clusterwright.tests.states;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** The truth about one node. */
final class Machine {
	static final String STATE = "/var/lib/clusterwright-apply";
	static final String COROSYNC_CONF = "/etc/corosync/corosync.conf";

	enum Login {
		WORKS, SLOW, SILENT
	}

	/** @param digest of the parameters that it was started with */
	record Instance(boolean isPromoted, String digest) {
	}

	final String name;
	final String uname;
	final String id;
	final TreeMap<String, String> files = new TreeMap<>();
	Login login = Login.WORKS;
	boolean isOn = true;
	/** It reaches no other node, fence device or quorum device. */
	boolean isCutOff;
	boolean hasLink = true;
	int boots;
	/** Of the server that the fault "served" adds. */
	int serverStarts;
	int updates;
	/** It has Debian 12 in a layout that is for 13. */
	boolean isOld;

	boolean runsCorosync;
	boolean runsDevice;
	String loadedCorosyncConf = "";
	String loadedSbdFile = "";
	boolean hasLoadedFirewall;
	int expectedVotes;
	boolean waitsForAll;
	boolean hadQuorum;

	boolean runsPacemaker;
	boolean isLeaving;
	boolean isInStandbyUntilRestart;
	String configuration;
	int epoch;
	final Map<String, Instance> running = new TreeMap<>();
	final Set<String> failed = new TreeSet<>();
	/** The primitives that would fail to start here. Nobody can know that beforehand. */
	final Set<String> broken = new TreeSet<>();
	/** The nodes that its Pacemaker wants to fence, with what it last saw on each. */
	final Map<Machine, Map<String, Instance>> unclean = new LinkedHashMap<>();
	/** Those of them that it has not seen since it started. */
	final Set<Machine> unseen = new HashSet<>();

	/** Changes to its answers by their headings, for what the model cannot be. */
	final Map<String, Function<String, String>> edits = new HashMap<>();

	Machine(String name) {
		this.name = name;
		uname = name + ".example.com";
		id = name.substring("node".length());
	}

	String edited(String heading, String answer) {
		return edits.containsKey(heading) ? edits.get(heading).apply(Objects.toString(answer, "")) : answer;
	}

	String sbdFile() {
		return files.getOrDefault("/etc/default/sbd", "");
	}

	boolean reaches(Machine other) {
		return isOn && other.isOn && (this == other || !isCutOff && !other.isCutOff);
	}

	boolean isPromoted(String primitive) {
		return running.containsKey(primitive) && running.get(primitive).isPromoted();
	}

	/** The files whose paths start so. Removing one from it removes the file. */
	Map<String, String> below(String prefix) {
		return files.subMap(prefix, prefix + Character.MAX_VALUE);
	}

	void endPacemaker() {
		runsPacemaker = false;
		isLeaving = false;
		isInStandbyUntilRestart = false;
		hadQuorum = false;
		failed.clear();
		unclean.clear();
		unseen.clear();
	}

	@Override
	public String toString() {
		return name;
	}
}
