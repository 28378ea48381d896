import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.logs.LogIndex;

/** Makes logs of four nodes, or builds the index of logs as the workbench does and prints how many lines it has. */
public final class LogBench {
	private static final List<String> MESSAGES = List.of("kernel: e1000e 0000:02:00.0: eth%d: changing MTU from 1500 to 9000 on request of the administrator of this network, flow control %d",
			"sshd[%d]: Accepted publickey for root from 10.255.0.%d port 51234 ssh2: RSA SHA256:2cJwqfGrdeexUOwXH0lQGYyPpWnI6FYKjGQPQ0bXQ0c session opened",
			"CROND[%d]: (root) CMD (/usr/lib64/sa/sa1 1 %d >/dev/null 2>&1 && test -x /usr/sbin/anacron || run-parts --report /etc/cron.daily)",
			"corosync[%d]:   [TOTEM ] Retransmit List: %d 1f2 1f3 1f4 1f5 1f6 1f7 1f8 1f9 1fa 1fb 1fc 1fd 1fe 1ff 200 201 202 203 204 205 206 207 208",
			"rgmanager[%d]: [fs] Checking fs \"sharedfs\", Level %d, device /dev/drbd0 mounted on /shared with options noatime,nodiratime and quota off",
			"smartd[%d]: Device: /dev/sda [SAT], SMART Usage Attribute: 194 Temperature_Celsius changed from 11%d to 112 (raw value 31 degrees now)",
			"dhclient[%d]: DHCPREQUEST on eth0 to 10.255.0.254 port 67 (xid=0x%d) and then DHCPACK from 10.255.0.254 bound, renewal in 3412 seconds",
			"snmpd[%d]: Connection from UDP: [10.20.0.9]:%d->[10.20.0.1] refused as it has no such community string in this agent's configuration");
	private static final String EVENT = "kernel: block drbd%d: conn( WFReportParams -> Connected ) peer( Unknown -> Secondary ) pdsk( DUnknown -> UpToDate ) with %d events pending";

	private LogBench() {
	}

	public static void main(String[] args) throws IOException, InterruptedException {
		if (args[0].equals("make")) {
			for (int host = 1; host <= 4; host++) {
				make(Path.of(args[1]).resolve("messages-" + host), host, Integer.parseInt(args[2]) / 4);
			}
			return;
		}
		try (LogFiles files = new LogFiles((name, failure) -> System.err.println(name + ": " + failure)); LogIndex index = new LogIndex()) {
			for (String arg : args) {
				files.add(Path.of(arg));
			}
			for (LogFile file : files.files()) {
				index.add(file);
			}
			index.await();
			System.out.println(index.lines().size());
		}
	}

	private static void make(Path file, int host, int lines) throws IOException {
		Random random = new Random(host);
		try (BufferedWriter out = Files.newBufferedWriter(file)) {
			int second = host;
			for (int i = 0; i < lines; i++) {
				second += i % 7 == 0 ? random.nextInt(3) : 0;
				String message = i % 20_011 == 0 ? EVENT : MESSAGES.get(random.nextInt(MESSAGES.size()));
				out.write("Sep %2d %02d:%02d:%02d an-node0%d ".formatted(1 + second / 86_400 % 30, second / 3600 % 24, second / 60 % 60, second % 60, host));
				out.write(message.formatted(random.nextInt(9), random.nextInt(99)) + "\n");
			}
		}
	}
}
