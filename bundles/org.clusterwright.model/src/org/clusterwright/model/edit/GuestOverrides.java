package org.clusterwright.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The options and raw XML of a guest that replace its disks, networks, memory or CPUs in its definition. */
final class GuestOverrides {
	private static final Pattern DEVICE = Pattern
			.compile("(?:disk|net)([0-9]{1,3})/(source/(?:dev|file|bridge)|mac/address)");
	private static final Pattern AMOUNT = Pattern
			.compile("\\h*<(memory|vcpu)(\\s[^>]*)?>\\s*([0-9]{1,15})\\s*</\\1>\\h*\\n?");
	private static final String LEAVE_OUT = "leave-out";

	private GuestOverrides() {
	}

	static List<HiddenValue> in(EffectiveGuest guest) {
		List<HiddenValue> hidden = new ArrayList<>();
		for (Parameter option : Parameter.options(guest.design())) {
			Option statement = (Option) option.value().origin().element();
			designed(guest, option.key()).filter(own -> !own.value().equalsIgnoreCase(option.value().value()))
					.ifPresent(own -> hidden.add(new HiddenValue(statement, subject(guest, option.key()), own, true,
							() -> EcoreUtil.remove(statement))));
		}
		for (Raw raw : Statements.all(guest.design(), Raw.class)) {
			Matcher amount = AMOUNT.matcher(String.valueOf(raw.getText()));
			while (amount.find()) {
				String tag = amount.group(1);
				String element = amount.group();
				differing(guest, tag, String.valueOf(amount.group(2)), Long.parseLong(amount.group(3)))
						.ifPresent(own -> hidden.add(new HiddenValue(raw, subject(guest, tag), own, own.isSet(),
								() -> remove(guest, raw, tag, element))));
			}
		}
		return hidden;
	}

	private static String subject(EffectiveGuest guest, String name) {
		return name + " of " + guest.name().value();
	}

	private static Optional<Effective<String>> designed(EffectiveGuest guest, String path) {
		Matcher device = DEVICE.matcher(path);
		if (!device.matches()) {
			return Optional.empty();
		}
		int position = Integer.parseInt(device.group(1));
		if (path.startsWith("disk")) {
			return guest.hardDisks().stream().skip(position).findFirst().map(EffectiveGuest.Disk::device);
		}
		return guest.nics().stream().skip(position).findFirst()
				.map(nic -> device.group(2).startsWith("mac") ? nic.mac().map(Mac::lowerCase) : nic.bridge());
	}

	/** Memory is designed in whole MiB. */
	private static Optional<Effective<String>> differing(EffectiveGuest guest, String tag, String attributes,
			long amount) {
		if (tag.equals("vcpu")) {
			return Optional.of(guest.cpus()).filter(cpus -> cpus.value() != amount)
					.map(own -> own.map(String::valueOf));
		}
		boolean isKib = !attributes.contains("unit") || attributes.matches(".*unit=.(?:KiB|k)\\b.*");
		return Optional.of(guest.memory()).filter(own -> isKib
				&& Math.abs(own.value().bytes() - amount * Size.KIB) >= Size.MIB).map(own -> own.map(String::valueOf));
	}

	private static void remove(EffectiveGuest guest, Raw raw, String tag, String element) {
		raw.setText(raw.getText().replace(element, ""));
		if (raw.getText().isBlank()) {
			EcoreUtil.remove(raw);
		}
		List<String> rest = Settings.list(guest.design(), LEAVE_OUT).stream().map(Effective::value)
				.filter(path -> !path.equals(tag)).toList();
		if (rest.isEmpty()) {
			Parameters.unset(guest.design(), LEAVE_OUT);
		} else {
			Parameters.set(guest.design(), LEAVE_OUT, rest.stream().map(Parameters::text).toList());
		}
	}
}
