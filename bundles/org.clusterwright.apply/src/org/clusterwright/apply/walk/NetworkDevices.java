package org.clusterwright.apply.walk;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows the lines of files for ifupdown, NetworkManager or netplan, and learns which VLAN each device is on. */
final class NetworkDevices {
	private static final Pattern DEVICE = Pattern.compile("^(?:iface |interface-name=| {4}\"?(?=\\S+:$))([^\\s\":]+)");
	private static final Pattern ID = Pattern.compile("^(?:id=|\\s+id: |iface (?:\\S+\\.|vlan))(\\d+)(?: |$)");
	private static final Pattern PORTS = Pattern.compile("^\\s+(?:bridge_ports|-) \"?([^\"]+)");
	private static final String MASTER = "master=";

	private final Map<String, String> ids = new HashMap<>();
	/** The bridge or bond of each port. */
	private final Map<String, String> masters = new HashMap<>();
	private String device = "";

	/** Returns the device that the line is about. */
	String read(String line) {
		Matcher name = DEVICE.matcher(line);
		if (name.find()) {
			device = name.group(1);
		} else if (line.equals("[connection]")) {
			device = "";
		}
		Matcher id = ID.matcher(line);
		Matcher ports = PORTS.matcher(line);
		if (id.find() && !device.isEmpty()) {
			ids.put(device, id.group(1));
		} else if (line.startsWith(MASTER)) {
			masters.put(device, line.substring(MASTER.length()));
		} else if (ports.find()) {
			for (String port : ports.group(1).split(" ")) {
				masters.put(port, device);
			}
		}
		return device;
	}

	/** The ID of the device, or of the one that it bridges. Empty for untagged traffic. */
	String vlan(String name) {
		for (Map.Entry<String, String> tagged : ids.entrySet()) {
			if (name.equals(tagged.getKey()) || name.equals(masters.get(tagged.getKey()))) {
				return tagged.getValue();
			}
		}
		return "";
	}
}
