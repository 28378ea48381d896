package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Cloud;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.validation.Check;

/** Whether a lost node has reset itself when the others go on, and a healthy one never does. From sbd(8). */
@ForStack(family = StackFamily.PACEMAKER)
public class SbdChecks extends ResultChecks {
	/** What crmsh gives new disks, in seconds. */
	private static final long USUAL_TIMEOUT = 15;

	@Check
	public void settingsAreSafe(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (!Sbd.isUsed(cluster)) {
			return;
		}
		SbdSettings sbd = SbdSettings.of(cluster);
		if (sbd.hasDisks()) {
			disks(sbd);
			timeouts(cluster, sbd);
		} else if (sbd.distrustsQuorum()) {
			setting(Severity.WARNING, "timeout", sbd.timeout().map(time -> time + " s"), "below the quorum device's "
					+ "sync timeout of " + Sbd.syncSeconds(cluster).get() + " s, sbd never trusts quorum");
		}
		Effective<String> pacemaker = sbd.value(SbdVariable.SBD_PACEMAKER);
		if (pacemaker.value().equals("no")) {
			setting(Severity.WARNING, "watch-pacemaker (SBD_PACEMAKER)", pacemaker, sbd.hasDisks()
					? "losing the disks then resets every node" : "without disks, nothing then resets a lost node");
		}
		Effective<String> watchdog = sbd.value(SbdVariable.SBD_WATCHDOG_DEV);
		if (watchdog.value().equals("/dev/null")) {
			setting(Severity.WARNING, "watchdog", watchdog, "a node that hangs counts as fenced, but is not reset");
		}
		sbd.section().ifPresent(section -> section(sbd, section));
		cluster.daemons().section(SbdSettings.SECTION).filter(_ -> sbd.section().isEmpty())
				.flatMap(unused -> Settings.text(unused, "timeout")).ifPresent(timeout -> setting(Severity.WARNING,
						"timeout", timeout, "it has no effect beside sbd's file as raw text. Remove one of the two"));
	}

	private void section(SbdSettings sbd, Section section) {
		Settings.list(section, "differs").forEach(key -> at(Code.SBD_DIFFERS, key.origin(), key.value()));
		sbd.raw().ifPresent(raw -> report(Code.BAD_VALUE, raw, Literals.RAW__PATH, "raw",
				"the section sbd writes this file too; move these lines there"));
		for (Parameter option : Parameter.options(section)) {
			SbdVariable.named(option.key()).map(variable -> "set '" + variable.key() + "' instead")
					.or(() -> Optional.of("sbd's variables start with SBD_")
							.filter(_ -> !option.key().matches("SBD_[A-Z_]+")))
					.ifPresent(why -> at(Code.BAD_VALUE, option.value().origin(), option.key(), why));
		}
	}

	private void disks(SbdSettings sbd) {
		Effective<String> written = sbd.value(SbdVariable.SBD_DEVICE);
		List<String> disks = sbd.disks();
		Optional<List<String>> others = sbd.devices().stream().flatMap(device -> SbdSettings.disksOf(device).stream())
				.map(list -> SbdVariable.disks(list.value()))
				.filter(list -> !Set.copyOf(list).equals(Set.copyOf(disks))).findFirst();
		if (disks.isEmpty() && written.isSet()) {
			at(Code.SBD_DISKS, written.origin(), "sbd watches no disk (SBD_DEVICE), so it gets no message from '"
					+ sbd.devices().getFirst().id() + "'. Name the disks");
		} else if (others.isPresent() && written.isSet()) {
			at(Code.SBD_DISKS, written.origin(), "sbd watches " + WordList.of(disks)
					+ ", but the fence device writes to "
					+ WordList.of(others.get()) + ". Name the same disks in both");
		} else if (sbd.devices().isEmpty()) {
			at(Code.SBD_DISKS, written.origin(), "No fence device writes to the SBD disks. Add one with fence_sbd");
		} else if (disks.size() > 3) {
			at(Code.SBD_DISKS, written.origin(), "sbd does not start with more than three disks");
		} else if (disks.size() == 2 || disks.size() == 1 && written.isSet()) {
			at(Code.SBD_DISKS, Severity.INFO, written.origin(), "SBD cannot fence once "
					+ (disks.size() == 2 ? "either of its two disks" : "its only disk")
					+ " is lost; with three, it can");
		}
	}

	private void timeouts(EffectiveCluster cluster, SbdSettings sbd) {
		long timeout = sbd.timeout().value();
		long msgwait = sbd.msgwait().value();
		Effective<String> shown = sbd.timeout().map(time -> time + " s");
		long advised = Cloud.of(cluster).map(cloud -> cloud.sbdTimeout).orElse(USUAL_TIMEOUT);
		if (!shown.isSet() && !cluster.manages(ManagedPart.SYSTEM)) {
			setting(Severity.INFO, "timeout", shown.map(_ -> "not known"), timeout + " s is assumed. Set 'timeout' "
					+ "in the section sbd to what \"sbd -d DISK dump\" shows");
		} else if (sbd.isOnMultipath() && timeout <= SbdSettings.PATH_CHECK) {
			setting(shown.isSet() && timeout >= USUAL_TIMEOUT ? Severity.INFO : Severity.WARNING, "timeout", shown,
					"multipath can take longer to leave a dead path, and the watchdog then resets the node. Set 'sbd { "
							+ "timeout " + SbdSettings.MULTIPATH_TIMEOUT + "s }'");
		} else if (timeout < advised && (shown.isSet() || advised > USUAL_TIMEOUT)) {
			setting(advised > USUAL_TIMEOUT ? Severity.WARNING : Severity.INFO, "timeout", shown, "after a pause that "
					+ "long, the watchdog resets the node. " + Cloud.of(cluster).map(cloud -> "On " + cloud.title
							+ ", ")
							.orElse("") + advised + " s is usual");
		}
		if (sbd.waitsTooBriefly()) {
			setting(Severity.ERROR, "msgwait", sbd.msgwait().map(time -> time + " s"), "the others may take over "
					+ "before the watchdog has fired. Remove it, to get twice the timeout");
		}
		if (sbd.startDelay() == 0 && msgwait >= SbdSettings.QUICK_BOOT && (!cluster.manages(ManagedPart.BOOT)
				|| cluster.bootServices().startsAtBoot("corosync"))
				&& sbd.value(SbdVariable.SBD_STARTMODE).value().equals("always")) {
			setting(Severity.INFO, "start-mode (SBD_STARTMODE)", sbd.value(SbdVariable.SBD_STARTMODE), "a node that "
					+ "boots within " + msgwait + " s is back before its fencing has ended. Set 'delay-start yes'");
		}
	}

	private void setting(Severity severity, String name, Effective<String> value, String why) {
		at(Code.SBD_SETTING, severity, value.origin(), name, value.value(), why);
	}

	/** A negative timeout needs no check: Pacemaker then takes twice the watchdog's. */
	@Check
	public void survivorsWaitForTheWatchdog(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Optional<Effective<String>> timeout = timeout(cluster);
		Optional<Long> millis = timeout.map(Effective::value).flatMap(CibValues::timeout);
		if (millis.orElse(0L) == 0) {
			return;
		}
		long watchdog = Sbd.watchdogSeconds(cluster);
		if (millis.get() < 2 * watchdog * 1000) {
			reportValue(Code.SBD_TIMEOUT, Severity.ERROR, timeout.get(), design,
					watchdog, Arg.of("seconds", String.valueOf(2 * watchdog)));
		}
	}

	@Check
	public void oneHalfSurvivesASplit(Cluster design) {
		EffectiveCluster cluster = effective(design);
		timeout(cluster).filter(_ -> Sbd.needsTieBreaker(cluster) && !hasTieBreaker(cluster))
				.ifPresent(timeout -> reportValue(Code.SBD_EVEN_SPLIT, Severity.WARNING, timeout, design));
	}

	private static boolean hasTieBreaker(EffectiveCluster cluster) {
		return CorosyncTree.of(cluster).child("quorum").flatMap(quorum -> quorum.value("auto_tie_breaker"))
				.filter("1"::equals).isPresent();
	}

	private static Optional<Effective<String>> timeout(EffectiveCluster cluster) {
		return CibTree.graph(cluster).property("stonith-watchdog-timeout");
	}
}
