package org.clusterwright.model.sbd;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.effective.Span;
import org.clusterwright.model.text.WordList;

/**
 * SBD on one node.
 *
 * @param headers of the disks that could be read
 * @param lines   the whole answer
 */
public record SbdState(Map<String, SbdVariable.Assignment> file, List<SbdHeader> headers, List<String> lines) {
	private static final String READ = """
			unset IFS
			for sbd_file in /etc/sysconfig/sbd /etc/default/sbd /dev/null; do [ ! -f $sbd_file ] || break; done
			disks=$(sed -n 's/ #.*//; s/^[[:space:]]*SBD_DEVICE *=//p' $sbd_file | tail -n 1 | tr '";\\047' '   ')
			""";
	/** A multipath disk without paths keeps its reader from ending, even on SIGKILL, so nothing waits for that. */
	private static final String DUMP = """
			(for disk in $disks; do sbd -d "$disk" dump 2> /dev/null 3>&- 4>&- & done) | timeout 5 cat || :
			""";
	/** Any account can give a process sbd's name, and so would choose the devices that root opens. */
	private static final String STATE = READ + """
			grep '^[[:space:]]*SBD_' $sbd_file
			processes=$(ps -ww --sort=start_time -C sbd,pacemakerd -o ruid=,args= | sed -n 's/^ *0 //p')
			echo "$processes"
			(set +f; grep -Hs . /sys/class/watchdog/*/timeout)
			""";

	/** Prints only the headers. */
	public static final String HEADERS_COMMAND = READ + DUMP;
	public static final String COMMAND = STATE + "systemctl show sbd -p UnitFileState -p TimeoutStartUSec\n" + DUMP;
	/** For asking again and again: it leaves out the disks that sbd has lost, where readers might pile up. */
	public static final String POLL_COMMAND = STATE
			+ "disks=$(echo \"$processes\" | sed -n 's/^sbd: watcher: \\(.*\\) - slot.*/\\1/p')\n" + DUMP;

	/**
	 * @param text    a clause about the node
	 * @param isFatal whether the node cannot be fenced safely
	 */
	public record Fault(String text, String advice, boolean isFatal) {
	}

	/** Empty if the node has shown nothing of sbd's file. */
	public static Optional<SbdState> read(String answer) {
		return Optional.of(SbdVariable.read(answer)).filter(file -> !file.isEmpty()).map(
				file -> new SbdState(file, List.copyOf(SbdHeader.read(answer).keySet()), answer.lines().toList()));
	}

	public List<String> disks() {
		return SbdVariable.disks(SbdVariable.SBD_DEVICE.in(file));
	}

	/** Whether it gets disks or timeouts on its command line, which is not read. */
	public boolean hasOwnOptions() {
		return file.containsKey("SBD_OPTS") && file.get("SBD_OPTS").value().matches("(.* )?-[dw1].*");
	}

	public Optional<SbdHeader> header(String disk) {
		return headers.stream().filter(header -> header.disk().equals(disk)).findFirst();
	}

	/** In seconds. That of the file, unless a disk tells. */
	public long timeout() {
		return headers.stream().mapToLong(SbdHeader::watchdog).max()
				.orElseGet(() -> Span.millis(SbdVariable.SBD_WATCHDOG_TIMEOUT.in(file)).orElse(0L) / 1000);
	}

	/** Where the kernel tells of a watchdog device, if it does. */
	public static String watchdogFolder(String device) {
		return "/sys/class/watchdog/" + device.replaceFirst(".*/", "").replaceFirst("^watchdog$", "watchdog0");
	}

	/**
	 * The watchdog's timeout, if sbd has started with another than the disks have now. Hardware may round it, so a
	 * disk's watcher must also have started anew, as it does for a new header.
	 */
	public Optional<Long> formerTimeout() {
		boolean hasNewWatcher = lines.stream().dropWhile(line -> !line.startsWith("sbd: watcher: Cluster"))
				.anyMatch(line -> line.startsWith("sbd: watcher: /"));
		return watchdogTimeout().filter(seconds -> hasNewWatcher && !headers.isEmpty() && seconds != timeout())
				.findFirst();
	}

	public boolean isRunning() {
		return has("sbd: inquisitor");
	}

	public boolean isEnabled() {
		return has("UnitFileState=enabled");
	}

	/** A watcher ends as soon as its disk fails. */
	public boolean watches(String disk) {
		return has("sbd: watcher: " + disk + " - slot");
	}

	/** Only then does it outlive the loss of its disks. */
	public boolean watchesPacemaker() {
		return has("sbd: watcher: Pacemaker") && has("sbd: watcher: Cluster");
	}

	/** Whether it runs, but would miss a message. One of two disks is enough, and two of three. */
	public boolean hasLostDisks() {
		return isRunning() && 2 * disks().stream().filter(this::watches).count() < disks().size();
	}

	/** Whether it would keep its node running while it distrusts quorum. */
	public boolean livesOnDisks() {
		return has("sbd: watcher: /") && !hasLostDisks();
	}

	/** The least that the running daemon may have, in seconds. Its file may have been edited since it started. */
	public long shortestTimeout() {
		return hasOwnOptions() ? 0 : watchdogTimeout().reduce(timeout(), Math::min);
	}

	private Stream<Long> watchdogTimeout() {
		String start = watchdogFolder(SbdVariable.SBD_WATCHDOG_DEV.in(file)) + "/timeout:";
		return lines.stream().filter(line -> line.startsWith(start))
				.flatMap(line -> Span.millis(line.substring(start.length())).stream()).map(millis -> millis / 1000);
	}

	/** How many seconds systemd lets it take to start; empty if there is no limit, or it is not known. */
	public Optional<Long> startLimit() {
		return lines.stream().filter(line -> line.startsWith("TimeoutStartUSec="))
				.flatMap(line -> Stream.of(line.split("[= ]"))).flatMap(part -> Span.millis(part).stream())
				.map(millis -> millis / 1000).reduce(Long::sum);
	}

	private boolean has(String start) {
		return lines.stream().anyMatch(line -> line.startsWith(start));
	}

	/** What keeps it from doing what the cluster expects, or soon may. */
	public List<Fault> faults(SbdReliance cib) {
		if (!cib.isAny() || lines.stream().noneMatch(line -> line.contains("pacemakerd"))) {
			return List.of();
		}
		Optional<Fault> behind = formerTimeout().map(old -> new Fault("the watchdog still takes " + old
				+ " s, but the disks say " + timeout() + " s",
				"Restart the cluster on that node, or apply a design that sets 'timeout' in 'sbd'.",
				old >= headers.getFirst().msgwait() || cib.outruns(old)));
		return Stream.of(daemonFault(cib), timingFault(cib), behind).flatMap(Optional::stream).toList();
	}

	private Optional<Fault> daemonFault(SbdReliance cib) {
		if (!isRunning()) {
			return fatal("sbd does not run, so the node would not reset itself",
					"Read \"journalctl -u sbd\" there. sbd starts with corosync, once \"systemctl enable sbd\" has "
							+ "run.");
		}
		if (hasOwnOptions()) {
			return Optional.empty();
		}
		if (disks().isEmpty() && cib.fenceTimeout().isPresent()) {
			return fatal("sbd watches no disk, so it gets no message from the fence device",
					"Set SBD_DEVICE in its file, and restart the cluster on that node.");
		}
		return Optional.of(disks().stream().filter(disk -> !watches(disk)).toList()).filter(lost -> !lost.isEmpty())
				.map(lost -> new Fault("sbd has lost " + WordList.of(lost),
						"Stop no node now. Repair the path to the disk.",
						// A message must reach more than half of the disks.
						2 * lost.size() >= disks().size()));
	}

	public Optional<Fault> timingFault(SbdReliance cib) {
		if (cib.outruns(timeout())) {
			return fatal("the watchdog takes " + timeout() + " s, but the others wait only " + cib.watchdogWait()
					+ " s",
					"Set " + SbdReliance.WATCHDOG_WAIT + " to at least " + 2 * timeout() + ".");
		}
		for (SbdHeader header : cib.fenceTimeout().isPresent() ? headers : List.<SbdHeader>of()) {
			if (header.msgwait() <= header.watchdog()) {
				return fatal("the watchdog takes " + header.watchdog() + " s, but fencing counts as done after "
						+ header.msgwait() + " s", "Set 'timeout' in 'sbd', leave 'msgwait' unset, and apply.");
			} else if (cib.fenceTimeout().getAsLong() <= header.msgwait()) {
				return fatal("fencing by SBD takes " + header.msgwait() + " s, but is given up after "
						+ cib.fenceTimeout().getAsLong() + " s", "Raise " + SbdReliance.FENCE_TIMEOUT
								+ ", or the device's pcmk_reboot_timeout if it has one.");
			}
		}
		return Optional.empty();
	}

	private static Optional<Fault> fatal(String text, String advice) {
		return Optional.of(new Fault(text, advice, true));
	}
}
