package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;

/** A route as arguments of {@code ip route add}, without the device that its file is for, and where the file has it. */
record RouteLine(String text, int offset, int length) {
	private static final Pattern SIMPLE = Pattern.compile("([0-9a-f:./]++) via ([0-9a-f:.]++)");
	/** ifup-routes treats a file with such a line as shell variables. */
	static final Pattern VARIABLES = Pattern.compile("(?m)^[ \\t]*+ADDRESS[0-9]++=");

	static RouteLine of(NativeLine line, String device) {
		String text = (line.key().replaceAll("\\s+", " ") + " ").replace(" dev " + device + " ", " ").strip();
		return new RouteLine(text.replaceFirst("^([0-9.]++) via", "$1/32 via"), line.offset(), line.length());
	}

	/** Reads either syntax. */
	static List<RouteLine> all(String text, String device) {
		Optional<List<RouteLine>> numbered = VARIABLES.matcher(text).find() ? numbered(ShellVariables.of(text)) : Optional.empty();
		return numbered.orElseGet(() -> NativeLine.split(text).stream().filter(l -> !l.key().isEmpty()).map(l -> of(l, device)).toList());
	}

	/** Empty unless the file holds nothing but complete triples of ADDRESSn, NETMASKn and GATEWAYn. */
	private static Optional<List<RouteLine>> numbered(ShellVariables variables) {
		List<RouteLine> routes = new ArrayList<>();
		for (int i = 0; 3 * i < variables.assignments().size(); i++) {
			List<String> names = List.of("ADDRESS" + i, "NETMASK" + i, "GATEWAY" + i);
			List<Address> values = names.stream().flatMap(n -> variables.literal(n).flatMap(v -> NativeValues.parsed(v, Address::parse)).stream()).toList();
			if (values.size() < names.size()) {
				return Optional.empty();
			}
			List<Integer> offsets = names.stream().map(n -> variables.assignments().get(n).offset()).sorted().toList();
			routes.add(new RouteLine(values.get(0) + "/" + Long.bitCount(values.get(1).bits()) + " via " + values.get(2), offsets.getFirst(),
					offsets.getLast() + 1 - offsets.getFirst()));
		}
		return Optional.of(routes).filter(r -> variables.code().isEmpty());
	}

	/** A new statement for this route, if the language has one. */
	Optional<Route> statement() {
		Matcher simple = SIMPLE.matcher(text);
		return !simple.matches() ? Optional.empty() : NativeValues.parsed(text, t -> {
			Route route = DesignFactory.eINSTANCE.createRoute();
			route.setDestination(Cidr.parseAny(simple.group(1)));
			route.setGateway(route.getDestination().version().parse(simple.group(2)));
			return route;
		}).filter(r -> text.equals(r.getDestination() + " via " + r.getGateway()));
	}
}
