package org.clusterwright.formats.lvm;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of the distribution's lvm.conf. */
final class StockSettings {
	private static final List<LvmSetting> ALL = LvmSetting.all(LvmConf.resource("stock.conf"));
	private static final Set<String> VALUES = ALL.stream().map(s -> s.path() + s.value()).collect(Collectors.toSet());

	private StockSettings() {
	}

	static boolean has(String path, String value) {
		return VALUES.contains(path + value);
	}

	/** The first setting with this path or key. */
	static Optional<LvmSetting> named(String name) {
		return ALL.stream().filter(s -> s.path().equals(name) || s.assignment().key().text().equals(name)).findFirst();
	}

	/** The shortest name by which {@link #named} finds the setting with this very value. */
	static Optional<String> nameOf(LvmSetting setting) {
		return Stream.of(setting.assignment().key().text(), setting.path())
				.filter(name -> named(name).filter(s -> s.path().equals(setting.path()) && s.value().equals(setting.value())).isPresent()).findFirst();
	}
}
