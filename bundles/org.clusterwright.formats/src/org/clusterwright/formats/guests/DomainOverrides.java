package org.clusterwright.formats.guests;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Writes what a definition has beyond a guest's parameters: other attributes as options, other elements as raw XML, missing ones as {@code leave-out}. */
final class DomainOverrides {
	private static final Set<String> TYPED = Set.of("input", "graphics", "serial", "console");

	private final DesignDraft draft;
	private final EffectiveGuest effective;
	private final Guest guest;
	private final Set<String> anchors;
	private final Map<String, FoundElement> devices;
	private final boolean edited;
	private final Set<String> leftOut = new LinkedHashSet<>();
	private final Map<String, String> options = new LinkedHashMap<>();
	private final Map<String, String> raws = new LinkedHashMap<>();

	/** In an {@code edited} file comments are raw XML and a card without an address gets one; in an imported file comments become the guest's. */
	DomainOverrides(DesignDraft draft, EffectiveGuest effective, Map<String, FoundElement> devices, boolean edited) {
		this.draft = draft;
		this.effective = effective;
		this.guest = effective.design();
		this.anchors = effective.anchors();
		this.devices = devices;
		this.edited = edited;
	}

	/** Returns whether anything was added or changed. */
	boolean write(FoundElement domain) {
		compare(new DomainWriter(effective).write(), domain, "  ");
		return writeLeftOut() | writeOptions() | writeRaws();
	}

	private void compare(DomainElement made, FoundElement found, String indent) {
		made.attributes().keySet().stream().filter(a -> !found.attributes().containsKey(a)).forEach(a -> leftOut.add(made.path() + "/" + a));
		found.attributes().forEach((name, value) -> {
			if (!made.attributes().containsKey(name) || !made.attributes().get(name).value().equals(value)) {
				options.put(made.path() + "/" + name, value);
			}
		});
		List<FoundElement> rest = new ArrayList<>(found.children());
		for (DomainElement child : made.children()) {
			Optional<FoundElement> partner = Optional.ofNullable(devices.get(child.path())).or(() -> rest.stream().filter(c -> fits(child, c)).findFirst());
			if (partner.isPresent()) {
				rest.removeIf(c -> c == partner.get());
				compare(child, partner.get(), indent + "  ");
			} else if (!edited || !child.name().equals("mac") || written("leave-out").contains(child.path())) {
				leftOut.add(child.path());
			}
		}
		keep(made.path(), found, rest, indent);
	}

	private void keep(String path, FoundElement parent, List<FoundElement> rest, String indent) {
		Map<Integer, String> pieces = new TreeMap<>();
		rest.forEach(e -> pieces.put(e.xml().offset(), e.source()));
		for (XmlTree piece : parent.xml().body()) {
			if (piece instanceof XmlTree.Comment comment && edited && anchors.contains(path)) {
				pieces.put(comment.offset(), comment.source());
			} else if (piece instanceof XmlTree.Comment comment) {
				draft.comment(guest, comment.text().lines().map(String::strip).toList());
			}
		}
		if (!pieces.isEmpty()) {
			raws.put(path, pieces.values().stream().map(p -> indent + p).collect(Collectors.joining("\n", "\n", "\n")));
		}
	}

	/** Whether options and raw XML can turn the generated element into the found one. */
	private boolean fits(DomainElement made, FoundElement found) {
		return made.name().equals(found.name()) && made.text().orElse("").equals(found.text())
				&& (!TYPED.contains(made.name()) || found.isType(made.attributes().get("type").value()))
				&& (found.children().isEmpty() || anchors.contains(made.path())) && (found.attributes().isEmpty() || anchors.contains(made.path().split("/")[0]));
	}

	private List<String> written(String key) {
		return Settings.list(guest, key).stream().map(Effective::value).toList();
	}

	private boolean writeLeftOut() {
		Set<String> known = Set.copyOf(written("leave-out"));
		if (leftOut.isEmpty()) {
			Parameters.unset(guest, "leave-out");
		} else if (!leftOut.equals(known)) {
			Parameters.set(guest, "leave-out", leftOut.stream().map(Parameters::text).toList());
		}
		return !known.containsAll(leftOut);
	}

	private boolean writeOptions() {
		guest.getStatements().removeIf(s -> s instanceof Option o && EffectiveGuest.isAttribute(o.getKey()) && !options.containsKey(o.getKey()));
		Parameter.options(guest).forEach(o -> options.remove(o.key(), o.value().value()));
		options.forEach((key, text) -> Parameters.option(guest, key, List.of(Settings.text(draft.value(key, text, guest.getName() + "_" + key.split("/")[0])))));
		return !options.isEmpty();
	}

	private boolean writeRaws() {
		Statements.all(guest, Raw.class).stream().collect(Collectors.groupingBy(DomainPrinter::anchor)).forEach((anchor, blocks) -> {
			String text = blocks.stream().map(Raw::getText).collect(Collectors.joining("\n"));
			if (Arrays.equals(text.strip().split("\\s+"), raws.getOrDefault(anchor, "").strip().split("\\s+"))) {
				raws.remove(anchor);
			} else {
				blocks.forEach(EcoreUtil::remove);
			}
		});
		raws.forEach((anchor, text) -> draft.raw(guest, LibvirtDomains.RAW_PATH, Optional.of(anchor), text));
		return !raws.isEmpty();
	}
}
