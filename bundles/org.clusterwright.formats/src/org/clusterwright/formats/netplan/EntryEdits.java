package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.devices.DeviceImport;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.netplan.NetplanConfig;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanEntry;
import org.clusterwright.model.netplan.NetplanText;
import org.clusterwright.model.stack.pacemaker.Netplan;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** How the design can express one added, changed or removed entry. */
final class EntryEdits {
	private final NodeEntries generated;
	private final NetplanConfig edited;

	EntryEdits(NodeEntries generated, NetplanConfig edited) {
		this.generated = generated;
		this.edited = edited;
	}

	/** At least one of {@code old} and {@code now} is present. */
	NativeChange change(Place place, Optional<NetplanEntry> old, Optional<NetplanEntry> now) {
		NetplanEntry entry = now.or(() -> old).orElseThrow();
		Optional<Origin> origin = old.map(generated.traced()::origin);
		Optional<EObject> element = origin.map(Origin::element);
		if (old.filter(was -> was.value().flow().contains(Secrets.MARK)).isPresent() && now.isPresent()) {
			return NativeChange.of(place, List.of(),
					"This value cannot be edited: it is a secret, and the design only holds its name.", element);
		}
		List<DesignChange> ways;
		if (element.orElse(null) instanceof Raw raw) {
			ways = List.of(inRawText(raw, old.orElseThrow(), now));
		} else if (element.orElse(null) instanceof Option option && option.getKey().equals(entry.key())) {
			ways = inOption(option, old.orElseThrow(), now);
		} else {
			ways = now.isPresent() ? toGenerate(entry, old, element) : toRemove(entry, origin.orElseThrow());
		}
		return NativeChange.of(place, ways, refusal(entry, ways, element), element);
	}

	private static String refusal(NetplanEntry entry, List<DesignChange> ways, Optional<EObject> element) {
		if (ways.isEmpty()) {
			return "The design cannot make this change to \u201c" + name(entry) + "\u201d"
					+ element.map(from -> ", which comes from " + DesignWords.title(from)).orElse("") + ".";
		}
		return ways.getFirst().reach() == Reach.RAW ? "The design has no statement for this line."
				: "The design can only make this change on every node.";
	}

	private static String name(NetplanEntry entry) {
		return entry.key().isEmpty() ? entry.path().getLast() : entry.key();
	}

	private List<DesignChange> toGenerate(NetplanEntry entry, Optional<NetplanEntry> old, Optional<EObject> source) {
		if (entry.path().equals(List.of("renderer"))) {
			String renderer = entry.value().text().orElseThrow();
			return List.of(new DesignChange(Reach.WIDER, Netplan.RENDERER + " " + renderer + " on every node",
					() -> Parameters.set(generated.cluster().design(), Netplan.RENDERER, renderer)));
		} else if (entry.path().equals(List.of("version"))) {
			return List.of();
		}
		Optional<EffectiveInterface> device = generated.device(entry.device());
		Optional<List<DesignChange>> own = device
				.flatMap(found -> new StatementEdits(generated, found, edited).ways(entry, old, source));
		if (own.isPresent()) {
			return own.get();
		}
		List<DesignChange> ways = new ArrayList<>();
		device.ifPresent(found -> Remainder.optionValues(generated.cluster(), found, List.of(entry))
				.ifPresent(values -> ways.add(option(found, entry, values))));
		ways.add(keepRaw(List.of(entry)));
		return ways;
	}

	private static DesignChange option(EffectiveInterface device, NetplanEntry entry, List<String> values) {
		boolean here = device.nic().isPresent();
		return new DesignChange(here ? Reach.HERE : Reach.WIDER, DesignWords.title(device.design()) + ": option "
				+ entry.key() + " " + String.join(", ", values) + (here ? "" : " on every node"), () -> {
					Stream<String> earlier = NetplanDevice.options(device).stream()
							.filter(option -> entry.isItem() && option.getKey().equals(entry.key()))
							.flatMap(option -> Parameters.texts(option.getValues()).stream());
					Parameters.option(DeviceImport.block(device), entry.key(),
							Stream.concat(earlier, values.stream()).toList());
				});
	}

	private List<DesignChange> inOption(Option option, NetplanEntry old, Optional<NetplanEntry> now) {
		Optional<List<String>> values = now.isEmpty() ? Optional.of(List.of()) : Remainder
				.optionValues(generated.cluster(), generated.device(old.device()).orElseThrow(), List.of(now.get()));
		return values.map(next -> new DesignChange(Reach.HERE, "option " + option.getKey() + ": "
				+ (next.isEmpty() ? "remove " + old.value().flow() : String.join(", ", next)), () -> {
					List<String> texts = new ArrayList<>(old.isItem() ? Parameters.texts(option.getValues())
							: List.of());
					int index = Math.max(0, texts.indexOf(old.value().text().orElse("")));
					old.value().text().ifPresent(texts::remove);
					texts.addAll(index, next);
					setOrRemove(option, texts, () -> Parameters.set(option.getValues(), texts));
				})).stream().toList();
	}

	private static void setOrRemove(EObject statement, List<?> content, Runnable set) {
		if (content.isEmpty()) {
			EcoreUtil.remove(statement);
		} else {
			set.run();
		}
	}

	private List<DesignChange> toRemove(NetplanEntry entry, Origin origin) {
		EObject element = origin.element();
		if (element instanceof Route || element instanceof Option) {
			return List.of(new DesignChange(Reach.HERE, "remove " + DesignWords.title(element),
					() -> EcoreUtil.remove(element)));
		} else if (element instanceof Setting setting && origin instanceof Origin.Set
				&& setting.getKey().matches("dns|gateway|" + Netplan.RENDERER)) {
			String value = FoundRoutes.simple(entry.value()).map(List::getLast).or(entry.value()::text).orElse("");
			return List.of(new DesignChange(Reach.HERE, setting.getKey() + ": remove " + value, () -> {
				List<String> rest = Parameters.texts(setting.getValues()).stream().filter(v -> !v.equals(value))
						.toList();
				setOrRemove(setting, rest, () -> Parameters.set(setting.getValues(), rest));
			}));
		} else if (element instanceof Setting setting && origin instanceof Origin.Set && !entry.isItem()) {
			return List.of(new DesignChange(Reach.HERE, "remove " + DesignWords.title(setting),
					() -> EcoreUtil.remove(setting)));
		}
		return generated.device(entry.device()).filter(_ -> !entry.isItem()
				&& !entry.key().matches("id|link|set-name|match\\..*")).map(d -> leaveOut(d, entry.key())).stream()
				.toList();
	}

	private static DesignChange leaveOut(EffectiveInterface device, String key) {
		boolean here = device.nic().isPresent();
		return new DesignChange(here ? Reach.HERE : Reach.WIDER, DesignWords.title(device.design()) + ": leave-out "
				+ key + (here ? "" : " on every node"), () -> {
					Block block = DeviceImport.block(device);
					Parameters.set(block, "leave-out", Stream.concat(Settings.list(block, "leave-out").stream()
							.map(Effective::value), Stream.of(key)).distinct().map(Parameters::text).toList());
				});
	}

	/** Adds entries of one device, or whole devices, as raw text of the node. */
	DesignChange keepRaw(List<NetplanEntry> entries) {
		Node node = generated.node().design();
		Optional<String> anchor = generated.device(entries.getFirst().device())
				.filter(_ -> !entries.getFirst().key().isEmpty()).map(device -> device.device().value());
		return new DesignChange(Reach.RAW, DesignWords.title(node) + ": keep \u201c" + name(entries.getFirst())
				+ "\u201d as raw text for " + anchor.orElse(NetplanDevice.DIRECTORY), () -> {
					Raw raw = DesignFactory.eINSTANCE.createRaw();
					raw.setPath(NetplanDevice.DIRECTORY);
					anchor.ifPresent(raw::setAnchor);
					raw.setText(YamlPrinter.rawText(entries, anchor.isPresent() ? 2 : 0, generated.cluster().design()));
					Insertions.put(node, raw);
				});
	}

	private DesignChange inRawText(Raw raw, NetplanEntry old, Optional<NetplanEntry> now) {
		List<String> path = generated.pathOf(raw).orElseThrow();
		return new DesignChange(Reach.HERE, "raw text for " + raw.getPath() + ": "
				+ (now.isPresent() ? "change" : "remove") + " \u201c" + name(old) + "\u201d", () -> {
					String text = RawYaml.replace(raw.getText(), path, old, now, generated.cluster().design());
					setOrRemove(raw, NetplanText.below(path, text).entries(), () -> raw.setText(text));
				});
	}
}
