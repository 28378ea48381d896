package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.xml.XmlTree.Attribute;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.text.XmlEscape;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** How the design could say an attribute of cluster.conf that was edited: where its value was written, else in the block that makes the element. */
final class AttributeEdits {
	private static final Map<String, String> SECTIONS = Map.of("cman", "cman", "totem", "totem", "fence_daemon", "fencing", "quorumd", "quorumd", "logging", "logging", "dlm", "dlm", "gfs_controld", "gfs",
			"group", "groupd", "rm", "rgmanager");

	private final EffectiveCluster cluster;
	private final TracedText content;

	AttributeEdits(EffectiveCluster cluster, TracedText content) {
		this.cluster = cluster;
		this.content = content;
	}

	List<DesignChange> changed(Element element, Attribute was, String is) {
		String what = was.name() + " \u201c" + is + "\u201d instead of \u201c" + was.value() + "\u201d";
		Optional<Origin> origin = content.originAt(was.value().isEmpty() ? was.offset() - 1 : was.offset());
		if (origin.isEmpty() || !(origin.get() instanceof Origin.Set set)) {
			return element.name().equals("clusternode") && was.name().equals("name") ? hostName(element, is, what) : written(element, was.name(), is, what);
		}
		String where = DesignWords.title(set.element()) + ": " + what;
		return switch (set.element()) {
			case Raw raw -> List.of(new DesignChange(Reach.HERE, where, () -> raw.setText(raw.getText().replace(element.open(), replaced(element, was, is)))));
			case Setting setting -> setting(element, setting, was.name(), is, where);
			case Option option -> List.of(new DesignChange(Reach.HERE, where, () -> Parameters.set(option.getValues(), List.of(is))));
			default -> List.of(new DesignChange(Reach.HERE, where, feature(set.element(), set.feature(), is)));
		};
	}

	private static String replaced(Element element, Attribute was, String is) {
		int at = was.offset() - element.offset();
		return element.open().substring(0, at) + XmlEscape.MINIMAL.escape(is)
				+ element.open().substring(at + was.raw().length());
	}

	private List<DesignChange> setting(Element element, Setting setting, String name, String is, String where) {
		EObject owner = setting.eContainer();
		Optional<SettingSpec> spec = owner instanceof FenceCall call ? cluster.catalog().spec(call.getDevice(), name) : cluster.catalog().spec((Block) owner, setting.getKey());
		String text = spec.flatMap(s -> AttributeNames.designText(element.name(), s, is)).orElse(is);
		List<DesignChange> ways = new ArrayList<>(List.of(new DesignChange(Reach.HERE, where, () -> Parameters.set(setting, text))));
		if (owner instanceof Block block && text.equals(is)) {
			ways.add(new DesignChange(Reach.HERE, where + ", as a native option", () -> {
				Parameters.option(block, name, List.of(is));
				EcoreUtil.remove(setting);
			}));
		}
		return ways;
	}

	/** @throws IllegalArgumentException when the value is none that the feature can have */
	private Runnable feature(EObject element, EStructuralFeature feature, String is) {
		Object value = switch (feature) {
			case EReference reference -> named(reference, is).orElseThrow(() -> new IllegalArgumentException("there is nothing called " + is));
			case EStructuralFeature f when f.getEType().getInstanceClass() == boolean.class -> flag(is);
			case EStructuralFeature f when f.getEType().getInstanceClass() == Long.class -> Counts.parse(is);
			default -> is;
		};
		return () -> element.eSet(feature, value);
	}

	private static Boolean flag(String text) {
		if (!text.equals("0") && !text.equals("1")) {
			throw new IllegalArgumentException("it must be 1 or 0");
		}
		return text.equals("1");
	}

	private Optional<EObject> named(EReference reference, String name) {
		return switch (reference.getEReferenceType().getName()) {
			case "Node" -> cluster.nodes().stream().filter(n -> n.hostName().value().equals(name)).findFirst().map(n -> n.design());
			case "FenceDevice" -> cluster.fencing().devices().stream().filter(d -> d.name().value().equals(name)).findFirst().map(EffectiveFenceDevice::design);
			default -> cluster.design().getStatements().stream().filter(s -> reference.getEReferenceType().isInstance(s) && s instanceof Named n && name.equals(n.getName())).findFirst().map(s -> s);
		};
	}

	private List<DesignChange> hostName(Element element, String is, String what) {
		String end = cluster.domain().map(d -> "." + d.value()).orElse("");
		return block(element) instanceof Node node && is.endsWith(end) && is.length() > end.length()
				? List.of(new DesignChange(Reach.HERE, DesignWords.title(node) + ": " + what, () -> node.setName(is.substring(0, is.length() - end.length())))) : List.of();
	}

	List<DesignChange> added(Element element, Attribute is) {
		return written(element, is.name(), is.value(), is.name() + " " + is.value());
	}

	/** Writes an attribute into the block that makes the element. */
	private List<DesignChange> written(Element element, String name, String is, String what) {
		EObject owner = block(element);
		String where = DesignWords.title(owner) + ": " + what;
		return switch (owner) {
			case FenceCall call -> {
				Optional<SettingSpec> spec = cluster.catalog().spec(call.getDevice(), name);
				String text = spec.flatMap(s -> AttributeNames.designText(element.name(), s, is)).orElse(is);
				yield List.of(new DesignChange(Reach.HERE, where, () -> Parameters.set(call, name, text)));
			}
			case DomainMember member when name.equals("priority") -> {
				long priority = Counts.parse(is);
				yield List.of(new DesignChange(Reach.HERE, where, () -> member.setPriority(priority)));
			}
			case Node node when name.equals("votes") || name.equals("nodeid") -> {
				long number = Counts.parse(is);
				yield List.of(new DesignChange(Reach.HERE, where, () -> {
					if (name.equals("votes")) {
						node.setVotes(number);
					} else {
						node.setNodeId(number);
					}
				}));
			}
			case Cluster design when name.equals("config_version") -> {
				long version = Counts.parse(is);
				yield List.of(new DesignChange(Reach.HERE, where, () -> design.setVersion(version)));
			}
			case Block block when name.equals("domain") && (block instanceof Service || block instanceof VmService) ->
				List.of(new DesignChange(Reach.HERE, where, feature(block, block.eClass().getEStructuralFeature(name), is)));
			// Its definition is only implied. A parameter at the start would turn the reference into another resource.
			case ServiceResource started when element.attribute("ref").isEmpty() && cluster.services().shared().stream().anyMatch(r -> r.name().origin().element() == started) ->
				List.of(new DesignChange(Reach.HERE, where, () -> write(definition(started), element, name, is)));
			case FailoverDomain domain -> List.of();
			case FenceMethod method -> List.of();
			case Cluster design when SECTIONS.containsKey(element.name()) -> List.of(new DesignChange(Reach.HERE, SECTIONS.get(element.name()) + ": " + what,
					() -> write(Parameters.section(design, SECTIONS.get(element.name())), element, name, is)));
			case Block block -> List.of(new DesignChange(Reach.HERE, where, () -> write(block, element, name, is)));
			default -> List.of();
		};
	}

	private ResourceDefinition definition(ServiceResource started) {
		return Statements.all(cluster.design(), ResourceDefinition.class).stream().filter(d -> started.getType().equals(d.getType()) && started.getName().equals(d.getName()))
				.findFirst().orElseGet(() -> {
					ResourceDefinition made = DesignFactory.eINSTANCE.createResourceDefinition();
					made.setType(started.getType());
					made.setName(started.getName());
					return Insertions.put(cluster.design(), made);
				});
	}

	private void write(Block block, Element element, String name, String is) {
		boolean file = block instanceof Cluster || block instanceof Node;
		Optional<SettingSpec> spec = file ? Optional.empty() : cluster.catalog().specs(block).stream().filter(s -> Parameter.nativeName(s.key()).equals(name)).findFirst();
		Optional<String> text = spec.flatMap(s -> AttributeNames.designText(element.name(), s, is));
		if (text.isPresent()) {
			Parameters.set(block, spec.get().key(), text.get());
		} else {
			Parameters.option(block, name, List.of(is));
		}
	}

	List<DesignChange> removed(Element element, Attribute was) {
		Optional<Origin> origin = content.originAt(was.value().isEmpty() ? was.offset() - 1 : was.offset());
		if (origin.isEmpty() || !(origin.get() instanceof Origin.Set set)) {
			return List.of();
		}
		String where = DesignWords.title(set.element()) + ": without " + was.name();
		return switch (set.element()) {
			case Raw raw -> List.of(new DesignChange(Reach.HERE, where, () -> raw.setText(raw.getText().replace(" " + was.name() + "=\"" + was.raw() + "\"", ""))));
			case Setting setting -> List.of(new DesignChange(Reach.HERE, where, () -> EcoreUtil.remove(setting)));
			case Option option -> List.of(new DesignChange(Reach.HERE, where, () -> EcoreUtil.remove(option)));
			default -> set.feature().getName().equals("name") || set.feature().isMany() ? List.of() : List.of(new DesignChange(Reach.HERE, where, () -> set.element().eUnset(set.feature())));
		};
	}

	/** What makes an element: its statement, or the cluster for one that is a section. */
	EObject block(Element element) {
		return SECTIONS.containsKey(element.name()) ? cluster.design() : content.originAt(element.offset()).map(Origin::element).orElse(cluster.design());
	}
}
