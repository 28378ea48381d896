package org.clusterwright.status.console;

import java.util.List;
import java.util.Set;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.text.ShellQuote;

/**
 * A guest as libvirt runs it now.
 *
 * @param name    as the user has given it
 * @param domain  what identifies it to virsh
 * @param state   as {@code virsh domstate} prints it
 * @param devices from {@code virsh dumpxml}, which has the ports that were chosen at its start
 */
public record RunningGuest(String name, String node, String domain, String state, String uri, boolean needsSudo,
		Element devices) {
	/** For a terminal on the node, where sudo can ask for its password. */
	public String consoleCommand() throws ConsoleRefusal {
		// libvirt lists the first serial port as a console too, and virsh opens the first console.
		if (devices.element("console").flatMap(console -> console.attribute("type")).filter("pty"::equals).isEmpty()) {
			throw new ConsoleRefusal(name + " on " + node + " has no serial console. Open its screen, or make "
					+ "<serial type='pty'/> the first serial port in its definition (\"serial yes\" in a design), "
					+ "then stop and start it.");
		}
		return (needsSudo ? "sudo " : "") + "virsh --connect " + ShellQuote.single(uri) + " console --domain "
				+ ShellQuote.single(domain);
	}

	/** At least one. A SPICE screen that has only a TLS port is left out. */
	List<Element> screens() throws ConsoleRefusal {
		List<Element> screens = devices.elements("graphics").stream()
				.filter(graphics -> Set.of("vnc", "spice").contains(graphics.attribute("type").orElse("")))
				.filter(graphics -> graphics.attribute("port").orElse("").matches("[1-9]\\d{0,4}")).toList();
		if (screens.isEmpty()) {
			throw new ConsoleRefusal(name + " on " + node + " has no VNC or SPICE screen on a plain TCP port. Open "
					+ "its serial console, or put <graphics type='vnc' autoport='yes' listen='127.0.0.1'/> in its "
					+ "definition (\"vnc yes\" in a design), then stop and start it.");
		}
		return screens;
	}
}
