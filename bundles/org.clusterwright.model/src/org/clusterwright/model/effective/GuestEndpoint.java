package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;

/** Where clients reach a guest. Only the client check reads it: it opens no port, and is in no generated file. */
public record GuestEndpoint(String address, List<Integer> ports) {
	public static final String ADDRESS = "check-address";
	public static final String PORTS = "check-ports";

	private static final int SSH = 22;
	private static final ValueType PORT = ValueType.number(1, 65_535);

	public static final List<SettingSpec> SETTINGS = List.of(
			SettingSpec.of(ADDRESS, ValueType.ANY_IP, "The guest's own address. With it, the client check asks the"
					+ " guest as it does a service. It configures nothing", "Clusterwright"),
			SettingSpec.of(PORTS, PORT, "The TCP ports that must answer at check-address. It opens none",
					"Clusterwright").many().orElse(String.valueOf(SSH)));

	/** Empty unless the service is a guest with an address. */
	public static Optional<GuestEndpoint> of(EffectiveService service) {
		List<Integer> ports = Settings.list(service.design(), PORTS).stream().map(Effective::value)
				.filter(port -> port.matches("\\d{1,5}") && PORT.accepts(port)).map(Integer::valueOf).distinct()
				.toList();
		return Settings.text(service.design(), ADDRESS).map(Effective::value)
				.filter(address -> service.isVm() && ValueType.ANY_IP.accepts(address))
				.map(address -> new GuestEndpoint(address, ports.isEmpty() ? List.of(SSH) : ports));
	}
}
