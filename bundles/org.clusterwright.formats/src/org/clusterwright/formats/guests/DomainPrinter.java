package org.clusterwright.formats.guests;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.text.XmlEscape;

/** Prints a guest's definition in libvirt's layout, applying the guest's attribute options, raw XML and {@code leave-out}. */
final class DomainPrinter {
	private final List<Raw> fragments;
	private final Set<String> leftOut;
	private final List<Parameter> options;
	private final TracedWriter out = new TracedWriter();

	private DomainPrinter(Guest guest) {
		this.fragments = Statements.all(guest, Raw.class);
		this.leftOut = Settings.list(guest, "leave-out").stream().map(Effective::value).collect(Collectors.toSet());
		this.options = Parameter.options(guest).stream().filter(o -> EffectiveGuest.isAttribute(o.key())).toList();
	}

	static TracedText print(EffectiveGuest guest) {
		DomainPrinter printer = new DomainPrinter(guest.design());
		printer.print(new DomainWriter(guest).write(), "");
		return printer.out.finish();
	}

	static String anchor(Raw raw) {
		return Objects.toString(raw.getAnchor(), "devices");
	}

	private void print(DomainElement element, String indent) {
		out.put(element.origin(), indent).put(element.origin(), "<").put(element.origin(), element.name());
		attributes(element).forEach(this::attribute);
		List<DomainElement> children = leftOut.isEmpty() ? element.children() : element.children().stream().filter(c -> !leftOut.contains(c.path())).toList();
		List<Raw> raws = fragments.isEmpty() ? fragments : fragments.stream().filter(r -> r.getText() != null && anchor(r).equals(element.path())).toList();
		Origin origin = element.origin();
		if (children.isEmpty() && raws.isEmpty() && element.text().isEmpty()) {
			out.line(origin, "/>");
			return;
		}
		out.put(origin, ">").put(origin, escape(element.text().orElse("")));
		if (children.isEmpty() && raws.isEmpty()) {
			out.put(origin, "</").put(origin, element.name()).line(origin, ">");
			return;
		}
		out.line(origin, "");
		String inner = indent + "  ";
		children.forEach(c -> print(c, inner));
		// A text that starts on a line of its own keeps its indentation.
		raws.forEach(r -> out.line(RawFragments.origin(r), r.getText().startsWith("\n") ? r.getText().substring(1).stripTrailing() : r.getText().strip()));
		out.put(origin, indent).put(origin, "</").put(origin, element.name()).line(origin, ">");
	}

	private Map<String, Effective<String>> attributes(DomainElement element) {
		if (leftOut.isEmpty() && options.isEmpty()) {
			return element.attributes();
		}
		String prefix = element.path() + "/";
		Map<String, Effective<String>> attributes = new LinkedHashMap<>(element.attributes());
		// A parameter of the screen takes effect even if the imported file lacked its attribute.
		attributes.entrySet().removeIf(a -> leftOut.contains(prefix + a.getKey()) && !(element.name().equals("graphics") && a.getValue().isSet()));
		options.stream().filter(o -> o.key().startsWith(prefix) && o.key().indexOf('/', prefix.length()) < 0)
				.forEach(o -> attributes.put(o.key().substring(prefix.length()), o.value()));
		return attributes;
	}

	private void attribute(String name, Effective<String> value) {
		// libvirt uses single quotes, but the value of a secret is escaped for double ones.
		String text = value.value();
		String quote = text.contains(Secrets.MARK) && !Secrets.namesIn(text).isEmpty() ? "\"" : "'";
		Origin origin = value.origin();
		out.put(origin, " ").put(origin, name).put(origin, "=").put(origin, quote);
		out.put(origin, escape(text)).put(origin, quote);
	}

	private static String escape(String text) {
		return XmlEscape.TEXT_AND_APOSTROPHE.escape(text);
	}
}
