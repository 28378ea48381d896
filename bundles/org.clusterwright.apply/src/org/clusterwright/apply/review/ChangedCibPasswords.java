package org.clusterwright.apply.review;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.XmlEscape;

/**
 * Finds the parameters of the CIB that a plan gives a password they had before. No file of ours has the value of a
 * secret in the CIB, but Pacemaker keeps about the last hundred versions. Fence devices are left out if the plan
 * tries their passwords on the device.
 */
final class ChangedCibPasswords {
	private static final List<String> OWNERS = List.of("primitive", "alert", "recipient");

	/** What the nodes know of a value. */
	enum Past {
		NEW,
		OLD,
		/** The last apply has replaced it. */
		JUST_REPLACED
	}

	/** A parameter with its new value. */
	record Parameter(String owner, String name, String value) {
		@Override
		public String toString() {
			return name + " of " + owner;
		}
	}

	private ChangedCibPasswords() {
	}

	static List<Parameter> of(Draft draft) {
		Optional<CibElement> live = draft.state().cib();
		if (live.isEmpty() || !draft.design().manages(ManagedPart.RESOURCES)) {
			return List.of();
		}
		CibElement template = CibElement.parse(draft.design().text(draft.design().nodeNames().getFirst(), LiveCib.PATH))
				.orElseThrow();
		Map<String, CibElement> now = live.get().configuration().byId();
		Map<String, CibElement> next = new CibSecrets(template, Optional.empty())
				.fill(draft.givenSecrets(), live, SecretSource.NONE).byId();
		List<Parameter> changed = new ArrayList<>();
		for (CibElement pair : template.all("nvpair").toList()) {
			CibElement owner = pair.parent().parent();
			boolean isTried = owner.isFenceDevice() && !draft.state().without().contains(owner.id());
			if (!OWNERS.contains(owner.tag()) || isTried || !now.containsKey(owner.id())) {
				continue;
			}
			String name = pair.get("name");
			String value = next.getOrDefault(pair.id(), pair).get("value");
			List<String> values = now.get(owner.id()).pairs(pair.parent().tag())
					.filter(other -> other.get("name").equals(name)).map(other -> other.get("value")).toList();
			if (!values.isEmpty() && !values.contains(value) && hasNewPassword(draft, pair, values)) {
				changed.add(new Parameter(owner.id(), name, value));
			}
		}
		return changed;
	}

	/** In a list of options, something else than the password may be what changes. */
	private static boolean hasNewPassword(Draft draft, CibElement pair, List<String> liveValues) {
		String designed = pair.get("value");
		if (Secrets.PLACEHOLDER.matcher(designed).matches() || Secrets.isPassword(pair.get("name"), designed)) {
			return true;
		}
		return Secrets.namesIn(designed).stream().flatMap(name -> draft.givenSecrets().value(name).stream())
				.anyMatch(given -> liveValues.stream().noneMatch(value -> ChangedPasswords.holds(value, given)));
	}

	/** @param lastApply the directory of its entry in the journal */
	static Past pastOf(Parameter parameter, Shells shells, List<String> nodes, String lastApply) throws IOException {
		String script = DataLines.text(ChangedCibPasswords.class, "old-versions.sh") + "old_cibs "
				+ Scripts.words(List.of(lastApply, parameter.owner, parameter.name)) + " \"$("
				+ Scripts.print(XmlEscape.ATTRIBUTE.escape(parameter.value)) + ")\"";
		Past past = Past.NEW;
		for (String node : nodes) {
			NodeShell.Result result = shells.query(node, script);
			if (!result.isOk()) {
				throw new Refusal(RefusalCode.UNSEEN, "the earlier CIBs on " + node + " cannot be read, so it is not "
						+ "known whether this brings back an old password: " + result.errors().strip());
			}
			List<String> versions = result.output().lines().toList();
			if (isReplacedByLastApply(versions)) {
				return Past.JUST_REPLACED;
			}
			if (versions.stream().anyMatch(version -> version.endsWith(" has"))) {
				past = Past.OLD;
			}
		}
		return past;
	}

	/** The CIB had the value when that apply began, and no longer when it ended. */
	private static boolean isReplacedByLastApply(List<String> versions) {
		String atStart = "";
		String atEnd = "";
		for (String version : versions) {
			if (version.startsWith("before ")) {
				atStart = version;
			} else if (version.startsWith("during ")) {
				atEnd = version;
			}
		}
		return atStart.endsWith(" has") && atEnd.endsWith(" lacks");
	}
}
