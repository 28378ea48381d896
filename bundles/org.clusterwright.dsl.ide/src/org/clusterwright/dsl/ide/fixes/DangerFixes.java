package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;
import static org.clusterwright.dsl.ide.fixes.FixRule.of;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.HiddenValues;
import org.clusterwright.model.edit.MappedPlugs;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Fixes for what is certain to fail. Where the design does not show what was meant, the resource can stay stopped. */
final class DangerFixes {
	static final List<FixRule> RULES = rules();
	private static final Set<String> CONSTRAINTS = Set.of("order", "colocation", "location", "depend", "runs-with",
			"avoid");

	private DangerFixes() {
	}

	private static List<FixRule> rules() {
		List<FixRule> rules = new ArrayList<>(List.of(
				of(Code.GROUP_ORDER, DangerFixes::moveBehind),
				also(Code.GROUP_ORDER, "nest", ResourceFixes::reorder),
				of(Code.PROGRAM_BEFORE_MOUNT, ResourceFixes::reorder),
				of(Code.UNIT_RUNS_NOTHING, problem -> replaceWord(problem, "Run ")),
				of(Code.WRONG_BLOCK_DEVICE, problem -> replaceWord(problem, "Change to ")),
				of(Code.PROXY_BACKEND, DangerFixes::otherBackend),
				of(Code.STARTED_OUTSIDE, DangerFixes::withoutRestart),
				of(Code.FENCE_PLUG_FIXED, ConfigureFixes::edit),
				of(Code.OVERRIDE_CONTRADICTS, DangerFixes::giveWay),
				also(Code.OVERRIDE_CONTRADICTS, "plugs", DangerFixes::takePlugs),
				of(Code.NODE_ID_MISSING, DangerFixes::keepNodeIds)));
		for (Code code : List.of(Code.ORDER_CYCLE, Code.RESOURCE_NOWHERE, Code.CLONE_CONFINED,
				Code.FENCE_DEVICE_BANNED)) {
			rules.add(of(code, DangerFixes::removeConstraint));
		}
		for (Code code : List.of(Code.SBD_SETTING, Code.BOOT_WITHOUT_CMAN, Code.POSTGRES_REPLICATION)) {
			rules.add(of(code, DangerFixes::removeSetting));
		}
		for (Code code : List.of(Code.RING_ON_LOOPBACK, Code.RING_NAME_DIFFERS, Code.RING_ON_NO_NIC)) {
			rules.add(of(code, DangerFixes::ringAddress));
		}
		for (Code code : List.of(Code.NEVER_STARTS, Code.AGENT_MISUSED, Code.AGENT_VALUE_TWICE, Code.NOT_PROMOTABLE,
				Code.PROMOTE_UNSUPPORTED, Code.CLONE_OF_EXCLUSIVE, Code.ADDRESS_IN_USE, Code.PORT_TAKEN_TWICE,
				Code.ADDRESS_NOT_LOCAL, Code.UNIT_RUNS_NOTHING, Code.STORAGE_UNTIED, Code.RESOURCE_NOWHERE)) {
			rules.add(also(code, "stop", DangerFixes::keepStopped));
		}
		return List.copyOf(rules);
	}

	private static Stream<Cure> giveWay(Problem problem) {
		return problem.change(Statement.class, "Generate the value that the forms show", override -> HiddenValues
				.in(Stacks.effective((Cluster) EcoreUtil.getRootContainer(override))).stream()
				.filter(value -> value.override() == override).toList().forEach(value -> value.giveWay().run()));
	}

	private static Stream<Cure> takePlugs(Problem problem) {
		return problem.at(FenceDevice.class).stream().flatMap(found -> problem.change(found,
				"Move the methods and cords to the outlets of this map",
				device -> Stream.concat(Settings.text(device, "pcmk_host_map").stream(), Parameter.options(device)
						.stream().filter(option -> option.key().equals("pcmk_host_map")).map(Parameter::value))
						.findFirst().ifPresent(map -> MappedPlugs.take(device, map.value()))));
	}

	private static Stream<Cure> keepStopped(Problem problem) {
		List<String> words = problem.values("stop");
		Optional<Block> service = problem.at(Service.class).map(Block.class::cast)
				.or(() -> problem.at(VmService.class))
				.or(() -> Statements.all(problem.cluster(), Service.class).stream()
						.filter(own -> words.size() > 1 && words.get(1).equals(own.getName())).findFirst());
		if (service.isPresent() && !words.isEmpty()) {
			return problem.change(service.get(), "Keep the service stopped until this is corrected",
					block -> Parameters.set(block, "autostart", "no"));
		}
		// The words lead to the resource, and end in the four that set its target-role.
		return words.size() < 6 ? Stream.empty() : problem.change(problem.cluster(),
				"Keep " + words.get(words.size() - 5) + " stopped until this is corrected",
				design -> ConfigureFixes.set(design, words));
	}

	private static Stream<Cure> removeConstraint(Problem problem) {
		for (EObject at = problem.at(Statement.class).orElse(null); at != null; at = at.eContainer()) {
			if (at instanceof ConstraintStatement || at instanceof Setting own && CONSTRAINTS.contains(own.getKey())
					|| at instanceof ConfigEntry entry && CONSTRAINTS.contains(entry.getKey())) {
				return problem.change(at, "Remove this constraint", EcoreUtil::remove);
			}
		}
		return Stream.empty();
	}

	private static Stream<Cure> removeSetting(Problem problem) {
		return problem.at(Setting.class).stream().filter(_ -> problem.isDanger())
				.flatMap(setting -> problem.change(setting, "Remove '" + setting.getKey() + "'", EcoreUtil::remove));
	}

	/** Within a group, which is a statement or an entry of a configure block. */
	private static Stream<Cure> moveBehind(Problem problem) {
		Optional<Statement> member = problem.at(ResourceStatement.class).map(Statement.class::cast)
				.or(() -> problem.at(ConfigEntry.class));
		return member.stream().flatMap(late -> problem.values("behind").stream()
				.filter(id -> sibling(late, id).isPresent())
				.flatMap(id -> problem.change(late, "Move it behind " + id, moved -> {
					List<Statement> members = ((Block) moved.eContainer()).getStatements();
					Statement provider = sibling(moved, id).orElseThrow();
					members.remove(moved);
					members.add(members.indexOf(provider) + 1, moved);
				})));
	}

	private static Optional<Statement> sibling(Statement member, String id) {
		return Statements.all((Block) member.eContainer(), Statement.class).stream()
				.filter(other -> other instanceof ResourceStatement resource && id.equals(resource.getName())
						|| other instanceof ConfigEntry entry && Parameters.texts(entry.getValues()).contains(id))
				.findFirst();
	}

	/** Wherever the statement at the problem has the old word, as a value or as its agent. */
	private static Stream<Cure> replaceWord(Problem problem, String verb) {
		List<String> old = problem.values("old");
		return problem.values("instead").stream().flatMap(word -> problem.change(Statement.class, verb + word, at -> {
			if (at instanceof ResourceStatement resource && old.contains(resource.getAgent())) {
				resource.setAgent(word);
			}
			at.eAllContents().forEachRemaining(inner -> {
				if (inner instanceof TextValue value && old.contains(value.getText())) {
					value.setText(word);
				}
			});
		}));
	}

	private static Stream<Cure> otherBackend(Problem problem) {
		String old = "(?m)^([ \\t]*(?:default|use)_backend[ \\t]+)"
				+ Pattern.quote(problem.values("backend").getFirst()) + "(?!\\S)";
		return problem.values("instead").stream().flatMap(name -> problem.change(Raw.class, "Use the backend " + name,
				raw -> raw.setText(raw.getText().replaceAll(old, "$1" + name.replace("$", "\\$")))));
	}

	private static Stream<Cure> withoutRestart(Problem problem) {
		String rest = problem.written().replaceAll("--restart[= ]+[\\w:-]+ ?", "");
		return rest.equals(problem.written()) ? Stream.empty() : problem.replace("Remove the restart policy", rest);
	}

	private static Stream<Cure> keepNodeIds(Problem problem) {
		return problem.change(Setting.class, "Write the nodes' IDs",
				setting -> removeValue(setting, "clusternode/nodeid"));
	}

	private static void removeValue(Setting setting, String text) {
		setting.getValues().removeIf(value -> value instanceof TextValue word && text.equals(word.getText()));
		if (setting.getValues().isEmpty()) {
			EcoreUtil.remove(setting);
		}
	}

	/** A name loses its wrong line in /etc/hosts, and a number becomes the node's address on the cluster network. */
	private static Stream<Cure> ringAddress(Problem problem) {
		String address = problem.arg("address");
		String name = problem.values("name").getFirst();
		if (problem.at(Setting.class).filter(setting -> "localhost-names".equals(setting.getKey())).isPresent()) {
			return problem.change(Setting.class, "Remove " + name + " from 'localhost-names'",
					setting -> removeValue(setting, name));
		}
		if (problem.at(Raw.class).isEmpty()) {
			return problem.values("instead").stream().filter(_ -> problem.written().contains(address))
					.flatMap(own -> problem.replace("Change to " + own, problem.written().replace(address, own)));
		}
		String line = "(?m)^([ \\t]*" + Pattern.quote(address) + "(?:[ \\t]+[^\\s#]+)*?)[ \\t]+" + Pattern.quote(name)
				+ "(?!\\S)";
		String bare = "(?m)^[ \\t]*" + Pattern.quote(address) + "[ \\t]*(\\R|\\z)";
		return problem.change(Raw.class, "Remove " + name + " from the line of " + address,
				raw -> raw.setText(raw.getText().replaceAll(line, "$1").replaceAll(bare, "")));
	}
}
