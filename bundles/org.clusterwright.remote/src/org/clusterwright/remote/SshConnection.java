package org.clusterwright.remote;

import com.jcraft.jsch.Channel;
import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.ChannelSftp;
import com.jcraft.jsch.ChannelShell;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** One connection to a host, over which any number of commands and shells run. It has one thread. {@link #close} ends it from any other, also while it is being made. */
public final class SshConnection implements Closeable {
	/** So many times a silent host is asked before it counts as gone. */
	private static final int QUESTIONS = 3;

	private final SshHost host;
	private final SshQuestions questions;
	private final Dialling dialling;
	private final Sudo sudo;
	private SshConnection jump;
	private Session session;
	private volatile SshConnection further;
	private volatile Wire wire;
	private HostKeys keys;
	private UserKeys userKeys;
	private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
	private boolean closed;

	/** @param questions asked on the thread that calls {@link #connect} */
	public SshConnection(SshHost host, SshQuestions questions) {
		this.host = host;
		this.questions = questions;
		this.dialling = new Dialling(host.timeout(), this::hear);
		this.sudo = new Sudo(this, questions);
	}

	/** The key that the host has shown, once it is connected. */
	public Optional<HostKey> hostKey() {
		return Optional.ofNullable(keys).map(HostKeys::shown);
	}

	public SshHost host() {
		return host;
	}

	/**
	 * Logs in, through the jump hosts where there are any. The failure's message says in plain words what is wrong.
	 *
	 * @throws LoginException where trying again would not help
	 */
	public void connect() throws IOException {
		try {
			host.security().warnings().forEach(questions::warn);
			keys = new HostKeys(host, questions);
			userKeys = new UserKeys(host, questions);
			Session made = session();
			synchronized (this) {
				failWhenClosed();
				session = made;
				jump = host.via().isEmpty() ? null : new SshConnection(host.lastHop(), questions.forJumpHost());
			}
			if (jump != null) {
				reach(jump);
				made.setProxy(new Forwarder(jump.session, this::hear));
			}
			made.connect((int) host.timeout().toMillis());
			synchronized (this) {
				failWhenClosed();
			}
			List<String> old = Algorithms.old(made);
			if (!old.isEmpty()) {
				questions.warn(host + " offers nothing better than " + String.join(", ", old) + ", which is no longer considered secure");
			}
		} catch (JSchException e) {
			IOException reason = isClosed() ? new IOException("cancelled", e) : failure(e);
			Session tried = session;
			if (reason instanceof UnreachedException unreached && tried != null && tried.getHostKey() != null) {
				unreached.markKeyShown();
			}
			close();
			throw reason;
		} catch (IOException | RuntimeException e) {
			// Closed by another thread during the handshake, JSch trips over the streams that it has dropped.
			boolean cancelled = isClosed() && e instanceof RuntimeException;
			close();
			if (cancelled) {
				throw new IOException("cancelled", e);
			}
			throw e;
		}
	}

	private IOException failure(JSchException cause) {
		// While it logs in, JSch takes a timeout for a refusal.
		if (wire != null && wire.hasTimedOut() && keys.refusal() == null) {
			return ConnectFailure.silent(host, cause);
		}
		return ConnectFailure.of(host, keys, userKeys == null ? List.of() : userKeys.problems(), cause);
	}

	/** What is wrong with a jump host says nothing about the host behind it. */
	private static void reach(SshConnection jump) throws IOException {
		try {
			jump.connect();
		} catch (LoginException e) {
			throw new LoginException(e.getMessage(), Obstacle.JUMP_HOST, e.changedKey().orElse(null), e);
		} catch (IOException e) {
			throw new UnreachedException(e.getMessage(), Obstacle.JUMP_HOST, e);
		}
	}

	/** Changes how long the host may say nothing, although asked, from its next answer on. */
	public synchronized void giveUpAfter(Duration silence) throws IOException {
		try {
			session.setServerAliveInterval((int) Math.min(silence.toMillis() / (QUESTIONS + 1), Integer.MAX_VALUE));
		} catch (JSchException e) {
			throw new IOException("the connection to " + host.name() + " was lost", e);
		}
	}

	private Session session() throws JSchException {
		Session made = new JSch().getSession(host.user(), host.address(), host.port());
		made.setHostKeyRepository(keys);
		made.setIdentityRepository(userKeys);
		made.setUserInfo(new Prompts(host, keys, questions));
		made.setConfig("StrictHostKeyChecking", "yes");
		made.setConfig("PreferredAuthentications", String.join(",", host.security().methods()));
		host.algorithms().apply(made);
		keys.preferKnown(made);
		made.setDaemonThread(true);
		// The last question gets its time too.
		made.setServerAliveInterval((int) Math.min(host.silence().toMillis() / (QUESTIONS + 1), Integer.MAX_VALUE));
		made.setServerAliveCountMax(QUESTIONS);
		made.setSocketFactory(dialling);
		return made;
	}

	private InputStream hear(InputStream in) {
		wire = new Wire(new KeyExchangeReader(in, certificate -> keys.offered(certificate, session)));
		return wire;
	}

	/** What comes from the host; null before it has answered. */
	Wire wire() {
		return wire;
	}

	/** Asks for any answer. */
	void ask() throws IOException {
		try {
			session.sendKeepAliveMsg();
		} catch (Exception e) {
			throw new IOException("the connection to " + host + " was lost: " + e.getMessage(), e);
		}
	}

	private synchronized boolean isClosed() {
		return closed;
	}

	private void failWhenClosed() throws IOException {
		if (closed) {
			throw new IOException("cancelled");
		}
	}

	private <T> T running(Channel channel, T process) {
		sessions();
		channels.add(channel);
		return process;
	}

	/** How many commands and shells run over it. */
	int sessions() {
		channels.removeIf(c -> c.isClosed() || !c.isConnected());
		SshConnection more = further;
		return channels.size() + (more == null ? 0 : more.sessions());
	}

	/**
	 * Runs a command without a terminal.
	 *
	 * @param out   takes what it writes, on the connection's thread: while it is busy, the host waits
	 * @param error takes what it writes to standard error
	 */
	public SshProcess run(String command, OutputStream out, OutputStream error) throws IOException {
		try {
			ChannelExec channel = (ChannelExec) session.openChannel("exec");
			channel.setCommand(command);
			channel.setErrStream(error);
			return running(channel, new SshProcess(channel, out, host));
		} catch (JSchException e) {
			return further(e).run(command, out, error);
		}
	}

	/** Runs a command in a terminal of its own; without a command the user's shell. */
	public SshProcess terminal(String command, String type, TerminalSize size, OutputStream out) throws IOException {
		try {
			if (command.isEmpty()) {
				ChannelShell channel = (ChannelShell) session.openChannel("shell");
				channel.setPtyType(type, size.columns(), size.rows(), 0, 0);
				return running(channel, new SshProcess(channel, out, host));
			}
			ChannelExec channel = (ChannelExec) session.openChannel("exec");
			channel.setCommand(command);
			channel.setPty(true);
			channel.setPtyType(type, size.columns(), size.rows(), 0, 0);
			return running(channel, new SshProcess(channel, out, host));
		} catch (JSchException e) {
			return further(e).terminal(command, type, size, out);
		}
	}

	/** What a command writes; closing the stream ends the command. */
	public InputStream read(String command) throws IOException {
		return read(command, Duration.ofMinutes(1));
	}

	/** Reading fails if the command writes nothing for as long as {@code patience}; zero means no limit. */
	public InputStream read(String command, Duration patience) throws IOException {
		return read(command, patience, Optional.empty());
	}

	/**
	 * As {@link #read(String, Duration)}, for a shell script. It runs as root if sudo allows that, and otherwise as the
	 * user who has logged in. If sudo wants a password, the first call asks for it.
	 *
	 * @param words the script's $0 and arguments
	 */
	public InputStream readAsRoot(String script, List<String> words, Duration patience) throws IOException {
		Optional<String> password = sudo.password();
		return read(Sudo.command(script, words, password), patience, password);
	}

	/** As {@link #readAsRoot}; {@code out} takes what the script writes, as in {@link #run}. */
	public SshProcess runAsRoot(String script, List<String> words, OutputStream out) throws IOException {
		Optional<String> password = sudo.password();
		SshProcess process = run(Sudo.command(script, words, password), out, OutputStream.nullOutputStream());
		Sudo.send(password, process.input());
		return process;
	}

	/** What sudo has accepted here, asked for if necessary; empty if it wants none, or the user has none. */
	public Optional<String> sudoPassword() throws IOException {
		return sudo.password();
	}

	InputStream read(String command, Duration patience, Optional<String> password) throws IOException {
		try {
			ChannelExec channel = (ChannelExec) session.openChannel("exec");
			channel.setCommand(command);
			return running(channel, new CommandOutput(channel, patience, password));
		} catch (JSchException e) {
			return further(e).read(command, patience, password);
		}
	}

	/** Forwards a free local port to a TCP port at {@code address}, as the host reaches it. */
	public SshTunnel tunnel(String address, int port) throws IOException {
		return new SshTunnel(session, host, address, port);
	}

	/** The host's files. */
	public SshFiles files() throws IOException {
		try {
			ChannelSftp channel = (ChannelSftp) session.openChannel("sftp");
			return running(channel, new SshFiles(host, channel));
		} catch (JSchException e) {
			return further(e).files();
		}
	}

	/** A host lets only so many commands and shells run over one connection, ten by default: those beyond get another one, which ends with this. */
	private SshConnection further(JSchException refusal) throws IOException {
		if (!session.isConnected() || sessions() == 0) {
			throw new IOException("the connection to " + host + " was lost: " + refusal.getMessage(), refusal);
		}
		synchronized (channels) {
			if (further == null || !further.session.isConnected()) {
				SshConnection made = new SshConnection(host, questions);
				synchronized (this) {
					failWhenClosed();
					further = made;
				}
				made.connect();
			}
			return further;
		}
	}

	@Override
	public void close() {
		Session ending;
		List<SshConnection> others;
		synchronized (this) {
			closed = true;
			ending = session;
			others = Stream.of(Optional.ofNullable(further), Optional.ofNullable(jump)).flatMap(Optional::stream).toList();
		}
		// disconnect() alone would wait for a host that does not answer the first packet.
		dialling.cancel();
		if (ending != null) {
			ending.disconnect();
		}
		others.forEach(SshConnection::close);
	}
}
