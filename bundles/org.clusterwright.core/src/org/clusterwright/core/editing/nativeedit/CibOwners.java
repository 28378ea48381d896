package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.cib.CibParameterEdits;
import org.clusterwright.formats.meaning.TreeMeaning;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.MappedPlugs;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** The statements that may own what was edited in cib.xml. {@link TreeSearch} tries them. */
final class CibOwners {
	private final EffectiveCluster cluster;
	private final Map<String, EObject> sources = new HashMap<>();
	private final Set<String> typedIds;
	private final List<OwnerEdit> found = new ArrayList<>();

	private CibOwners(EffectiveCluster cluster, ConfigElement generated, ConfigElement typed) {
		this.cluster = cluster;
		generated.all().forEach(element -> sources.put(element.id(), CibParameterEdits.statement(element)));
		typedIds = typed.all().map(ConfigElement::id).collect(Collectors.toSet());
	}

	static List<OwnerEdit> of(EffectiveCluster cluster, ConfigElement generated, ConfigElement typed) {
		CibOwners owners = new CibOwners(cluster, generated, typed);
		owners.compare(generated, typed, generated);
		List<DesignChange> parameters = CibParameterEdits.candidates(cluster, typed);
		for (DesignChange parameter : parameters) {
			owners.found.add(new OwnerEdit(parameter.description(), false, design -> CibParameterEdits
					.candidates(Stacks.effective(design), typed).get(parameters.indexOf(parameter)).change().run()));
		}
		return owners.found;
	}

	private void compare(ConfigElement own, ConfigElement typed, ConfigElement outer) {
		ConfigElement subject = own.tag().matches("nvpair|op|operations|.*_attributes") ? outer : own;
		if (!TreeMeaning.values(own).equals(TreeMeaning.values(typed))) {
			changed(own, typed, subject);
		}
		Map<String, ConfigElement> wanted = TreeMeaning.children(typed);
		TreeMeaning.children(own).forEach((key, child) -> Optional.ofNullable(wanted.remove(key)).ifPresentOrElse(
				twin -> compare(child, twin, subject), () -> missing(child, typed)));
		if (own.tag().equals("group") && CibParameterEdits.statement(own) instanceof Service service) {
			wanted.values().stream().filter(added -> added.tag().equals("primitive")
					&& !sources.containsKey(added.id()))
					.forEach(added -> found.add(new NewMember(cluster, added).after(previous(typed, added, service))));
		}
		wanted.values().forEach(added -> compare(new ConfigElement(added.tag(), added.origin()), added, subject));
	}

	/** The statement of the member before a new one. */
	private Block previous(ConfigElement group, ConfigElement added, Service service) {
		return group.children("primitive").stream().takeWhile(member -> member != added)
				.map(member -> sources.get(member.id())).filter(ServiceResource.class::isInstance)
				.map(Block.class::cast).reduce(service, (_, second) -> second);
	}

	private void changed(ConfigElement own, ConfigElement typed, ConfigElement subject) {
		EObject owner = CibParameterEdits.statement(subject);
		String name = typed.value("name").orElse("");
		String value = TreeMeaning.values(typed).getOrDefault("value", "");
		if (owner instanceof DomainMember member) {
			typed.value("score").filter(score -> score.matches("[1-9][0-9]?|100"))
					.map(score -> 101 - Long.parseLong(score)).ifPresent(priority -> found.add(
							OwnerEdit.of(member, "priority " + priority, same -> same.setPriority(priority))));
		} else if (own.tag().equals("node") && owner instanceof Node node && typed.value("uname").isPresent()) {
			found.add(OwnerEdit.rename(cluster, node, typed.value("uname").get()));
		} else if (!own.tag().equals("nvpair") || Secrets.mayBePassword(name)) {
			return;
		} else if (name.equals("cluster-name") && CibStatements.addsDefaults(cluster.design())) {
			found.add(OwnerEdit.rename(cluster.design(), value));
		} else if (isAddress(owner) && name.matches("ip|cidr_netmask")) {
			address((Named) owner, name, value);
		} else if (subject.value("class").equals(Optional.of("stonith")) && !CibStatements.isStated(subject.origin())) {
			fenceParameter(subject, own, name, value);
		} else if (CibStatements.addsDefaults(cluster.design())) {
			Optional.ofNullable(Map.of("cluster_property_set", "pacemaker", "rsc_defaults", "resource-defaults",
					"op_defaults", "op-defaults").get(subject.tag())).ifPresent(
							section -> OwnerEdit.inSection(cluster.design(), section, name, value).forEach(found::add));
		}
	}

	private static boolean isAddress(EObject owner) {
		return owner instanceof ServiceResource started && "ip".equals(started.getType());
	}

	private void address(Named owner, String name, String value) {
		found.add(OwnerEdit.rename(owner, name.equals("ip") ? value + owner.getName().replaceFirst("^[^/]*", "")
				: owner.getName().split("/")[0] + "/" + value));
	}

	/** A device that nodes share is split by the caller if none of these will do. */
	private void fenceParameter(ConfigElement primitive, ConfigElement pair, String name, String value) {
		EObject source = Optional.ofNullable(pair.attributes().get("value")).map(old -> old.origin().element())
				.orElse(null);
		List<EffectiveFenceCall> calls = cluster.nodes().stream()
				.flatMap(node -> cluster.fencing().methods(node).stream())
				.flatMap(method -> method.calls().stream())
				.filter(call -> call.device().filter(device -> device.name().value().equals(primitive.id()))
				.isPresent())
				.toList();
		if (source instanceof Setting setting) {
			found.add(OwnerEdit.of(setting, value, same -> Parameters.set(same, value)));
		}
		for (EffectiveFenceCall call : calls) {
			FenceDevice device = call.design().getDevice();
			AddressOwners.address(value).filter(_ -> name.equals(Stacks.fenceWords(device).address()))
					.ifPresent(address -> Stream.concat(Stream.ofNullable(device.getPdu()), Statements
							.all(EcoreUtil2.getContainerOfType(call.design(), Node.class), Bmc.class).stream())
							.forEach(box -> found.add(OwnerEdit.of(box, "address " + value,
									same -> same.eSet(same.eClass().getEStructuralFeature("address"), address)))));
			if (name.equals("pcmk_delay_base")) {
				String time = SuggestedOperations.seconds(value) + "s";
				found.add(OwnerEdit.of(call.design(), "delay " + time, same -> Parameters.set(same, "delay", time)));
			}
			if (name.equals("pcmk_host_map")) {
				found.add(OwnerEdit.of(device, "the plugs and cords of " + value,
						same -> MappedPlugs.take(same, value)));
				// The map may be spelled otherwise, or list machines outside the cluster.
				found.add(OwnerEdit.of(device, "the plugs, cords and option of " + value, same -> {
					MappedPlugs.take(same, value);
					Parameters.unset(same, name);
					Parameters.option(same, name, List.of(value));
				}));
			}
			OwnerEdit.setting(device, name, value).forEach(found::add);
			found.add(OwnerEdit.of(device, "option " + name + " " + value,
					same -> Parameters.option(same, name, List.of(value))));
		}
	}

	private void missing(ConfigElement gone, ConfigElement typedParent) {
		EObject owner = CibParameterEdits.statement(gone);
		if (typedIds.contains(gone.id()) && !gone.id().isEmpty()) {
			return;
		} else if (!gone.tag().matches("primitive|group|clone")) {
			gone.all().flatMap(part -> Stream.ofNullable(part.attributes().get("value")))
					.flatMap(value -> OwnerEdit.unsetting(value.origin())).forEach(found::add);
			if (owner instanceof DomainMember member) {
				leaveDomain(member, gone.value("rsc"));
			}
			return;
		}
		Optional<ConfigElement> renamed = typedParent.children(gone.tag()).stream()
				.filter(other -> !sources.containsKey(other.id()) && isAlike(gone, other)).findFirst();
		if (renamed.isPresent()) {
			rename(gone, renamed.get());
		} else if (gone.all().noneMatch(part -> part.tag().equals("primitive") && typedIds.contains(part.id()))
				&& (owner instanceof VmService || owner instanceof Service || owner instanceof ServiceResource)) {
			// Its disks and their data stay in the design.
			found.add(OwnerEdit.of(owner, "removed", CibOwners::removeAlone).withConsequences());
		}
	}

	private static boolean isAlike(ConfigElement gone, ConfigElement other) {
		Set<String> differences = TreeMeaning.differences(TreeMeaning.facts(gone), TreeMeaning.facts(other));
		return differences.stream().allMatch(key -> key.equals("@id")
				|| isAddress(CibParameterEdits.statement(gone)) && key.contains("/nvpair "));
	}

	private void rename(ConfigElement gone, ConfigElement renamed) {
		EObject owner = CibParameterEdits.statement(gone);
		Optional<String> address = CibView.parameter(renamed, "ip");
		if (isAddress(owner) && address.isPresent() && !address.equals(CibView.parameter(gone, "ip"))) {
			address((Named) owner, "ip", address.get());
		} else if (owner instanceof Named named && gone.id().equals(named.getName())
				&& !(owner instanceof ServiceResource started && started.getType().matches("systemd|script"))) {
			found.add(OwnerEdit.rename(named, renamed.id()));
		} else if (owner instanceof Block block) {
			OwnerEdit.setting(block, "id", renamed.id()).map(OwnerEdit::withConsequences).forEach(found::add);
		}
	}

	private static void removeAlone(EObject statement) {
		if (statement instanceof ServiceResource started && started.eContainer() instanceof Block parent) {
			parent.getStatements().addAll(parent.getStatements().indexOf(started),
					Statements.all(started, ServiceResource.class));
		}
		Removal.remove(statement);
	}

	private void leaveDomain(DomainMember member, Optional<String> resource) {
		resource.map(sources::get)
				.filter(block -> block.eCrossReferences().contains(member.eContainer()))
				.ifPresent(block -> found.add(OwnerEdit.of(block, "no failover domain",
						same -> same.eUnset(same.eClass().getEStructuralFeature("domain")))));
		found.add(OwnerEdit.of(member, "removed, and the domain unrestricted", same -> {
			((FailoverDomain) same.eContainer()).setRestricted(false);
			EcoreUtil.remove(same);
		}));
	}
}
