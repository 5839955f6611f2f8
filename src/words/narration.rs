//! The narration: one sentence about the latest important event of a run, for somebody who is new to Raft.

use std::sync::Arc;

use crate::catalogue::catalogue;
use crate::joined::joined;
use crate::kv::{Operation, Response, SharedCommand};
use crate::raft::{Entry, LogIndex, NodeId, NodeSet, Payload, Role, Rule, Term, Time};
use crate::sim::{
    Happening, LossCause, MessageHead, OperationRecord, OperationStep, Outcome, Says, Server, World,
};
use crate::why::{Taken, Witness};

use super::on_one_line;

/// The search for a client's command reads at most this many log entries.
const ENTRIES_MAX: u64 = 64;
/// The search for the operation of a removed entry reads at most this many of the latest operations.
const OPERATIONS_MAX: usize = 64;

catalogue! {
    /// A line of the narration. `to_string()` says it in English.
    pub enum Line {
        NobodyLeads:
            "No server leads yet. The one whose timer runs out first asks for votes.",
            "Ningún servidor lidera aún. El primero cuyo temporizador se agote pedirá votos.",
            "Nenhum servidor lidera ainda. O primeiro cujo temporizador acabar pedirá votos.";
        Campaigns(node: NodeId, term: Term):
            "{node}'s timer ran out first. It asks the others for their votes, to lead term {term}.",
            "El temporizador de {node} se agotó primero. Pide a los demás su voto para liderar el mandato (term) {term}.",
            "O temporizador de {node} acabou primeiro. Ele pede o voto dos outros para liderar o mandato (term) {term}.";
        CampaignsNext(node: NodeId, term: Term):
            "{node}'s timer ran out. It asks the others for their votes, to lead term {term}.",
            "El temporizador de {node} se agotó. Pide a los demás su voto para liderar el mandato (term) {term}.",
            "O temporizador de {node} acabou. Ele pede o voto dos outros para liderar o mandato (term) {term}.";
        CampaignsToo(node: NodeId, other: NodeId):
            "{node}'s timer ran out too. Now {node} and {other} both ask for votes.",
            "El temporizador de {node} también se agotó. Ahora {node} y {other} piden votos a la vez.",
            "O temporizador de {node} também acabou. Agora {node} e {other} pedem votos ao mesmo tempo.";
        CampaignTogether(count: usize, term: Term):
            "{count} servers ask for votes at once in term {term}. Each has voted for itself.",
            "{count} servidores piden votos a la vez en el mandato {term}. Cada uno ha votado por sí mismo.",
            "{count} servidores pedem votos ao mesmo tempo no mandato {term}. Cada um votou em si mesmo.";
        CampaignsInVain(node: NodeId, reach: usize, voters: usize):
            "{node} asks for votes, but it reaches only {reach} of {voters} servers.",
            "{node} pide votos, pero solo alcanza a {reach} de {voters} servidores.",
            "{node} pede votos, mas só alcança {reach} de {voters} servidores.";
        CampaignInTurn(nodes: NodeSet):
            "{nodes} ask for votes in turn, but none of them reaches a majority.",
            "{nodes} piden votos por turnos, pero ninguno alcanza a una mayoría.",
            "{nodes} pedem votos um após o outro, mas nenhum alcança uma maioria.";
        AsksFirst(node: NodeId):
            "{node}'s timer ran out. It asks whether the others would vote for it.",
            "El temporizador de {node} se agotó. Pregunta si los demás votarían por él.",
            "O temporizador de {node} acabou. Ele pergunta se os outros votariam nele.";
        CampaignsOutside(node: NodeId):
            "{node} asks for votes, but it was removed from the cluster.",
            "{node} pide votos, pero fue quitado del clúster.",
            "{node} pede votos, mas foi removido do cluster.";
        TakesOver(node: NodeId, from: NodeId):
            "{from} hands over to {node}, which asks for votes at once.",
            "{from} cede el liderazgo a {node}, que pide votos de inmediato.",
            "{from} passa a liderança a {node}, que pede votos de imediato.";
        Leads(node: NodeId, votes: usize, voters: usize, term: Term):
            "{node} has {votes} of {voters} votes: it leads term {term}.",
            "{node} tiene {votes} de {voters} votos: lidera el mandato {term}.",
            "{node} tem {votes} de {voters} votos: lidera o mandato {term}.";
        LeadsToo(node: NodeId, votes: usize, voters: usize, term: Term):
            "Two leaders, but only {node} has a majority: with {votes} of {voters} votes it leads term {term}.",
            "Hay dos líderes, pero solo {node} tiene mayoría: con {votes} de {voters} votos lidera el mandato {term}.",
            "Há dois líderes, mas só {node} tem maioria: com {votes} de {voters} votos lidera o mandato {term}.";
        RecordedVote(node: NodeId, candidate: NodeId, term: Term):
            "{node} votes for {candidate} in term {term}.",
            "{node} vota por {candidate} en el mandato {term}.",
            "{node} vota em {candidate} no mandato {term}.";
        RecordedLeader(node: NodeId, term: Term):
            "{node} becomes leader of term {term}.",
            "{node} pasa a ser líder del mandato {term}.",
            "{node} passa a ser líder do mandato {term}.";
        RecordedAppend(node: NodeId, index: LogIndex):
            "{node} stores entries up to index {index}.",
            "{node} guarda entradas hasta el índice {index}.",
            "{node} guarda entradas até o índice {index}.";
        RecordedRemoval(node: NodeId, first: LogIndex):
            "{node} removes its entries from index {first} on.",
            "{node} borra sus entradas desde el índice {first}.",
            "{node} apaga as suas entradas a partir do índice {first}.";
        RecordedCommit(node: NodeId, index: LogIndex):
            "{node} commits the entries up to index {index}.",
            "{node} confirma las entradas hasta el índice {index}.",
            "{node} confirma as entradas até o índice {index}.";
        StepsDown(node: NodeId, term: Term):
            "{node} hears that term {term} has begun, and stops leading.",
            "{node} se entera de que ha empezado el mandato {term}, y deja de liderar.",
            "{node} fica sabendo que o mandato {term} começou, e deixa de liderar.";
        LosesMajority(node: NodeId):
            "{node} hears from too few servers, and stops leading.",
            "{node} tiene noticias de muy pocos servidores, y deja de liderar.",
            "{node} tem notícias de poucos servidores, e deixa de liderar.";
        Asks(client: String, what: String):
            "Client {client} asks: {what}.",
            "El cliente {client} pide: {what}.",
            "O cliente {client} pede: {what}.";
        Appends(node: NodeId, what: String):
            "{node} puts {what} in its log and sends the others a copy.",
            "{node} pone {what} en su registro y envía una copia a los demás.",
            "{node} põe {what} no seu registro e envia uma cópia aos outros.";
        StaysOpen(what: String, reach: usize, voters: usize):
            "Only {reach} of {voters} servers can get {what}, never a majority: it stays open.",
            "Solo {reach} de {voters} servidores pueden recibir {what}, nunca una mayoría: queda sin confirmar.",
            "Só {reach} de {voters} servidores podem receber {what}, nunca uma maioria: fica sem confirmar.";
        Snapshot(node: NodeId):
            "A snapshot replaces old entries of {node}: it keeps only the newest values.",
            "Una instantánea sustituye entradas antiguas de {node}: guarda solo los últimos valores.",
            "Um instantâneo substitui entradas antigas de {node}: guarda só os últimos valores.";
        Committed(what: String, count: usize, members: usize):
            "{what} is on {count} of {members} servers: committed.",
            "{what} está en {count} de {members} servidores: confirmado.",
            "{what} está em {count} de {members} servidores: confirmado.";
        CommittedWith(what: String, node: NodeId, term: Term):
            "{what} is committed, too: {node} has an entry of its own term {term} on a majority.",
            "{what} también queda confirmado: {node} tiene en una mayoría una entrada de su propio mandato {term}.",
            "{what} também é confirmado: {node} tem em uma maioria uma entrada do seu próprio mandato {term}.";
        Reads(client: String, key: String, value: String, node: NodeId):
            "Client {client} reads {key} from {node}: {value}.",
            "El cliente {client} lee {key} de {node}: {value}.",
            "O cliente {client} lê {key} de {node}: {value}.";
        ReadsNothing(client: String, key: String, node: NodeId):
            "Client {client} reads {key} from {node}: there is no value.",
            "El cliente {client} lee {key} de {node}: no hay ningún valor.",
            "O cliente {client} lê {key} de {node}: não há nenhum valor.";
        NoAnswer(node: NodeId, what: String):
            "{node} does not answer. The proxy sends {what} to another server.",
            "{node} no responde. El proxy envía {what} a otro servidor.",
            "{node} não responde. O proxy envia {what} a outro servidor.";
        CrashedMeanwhile(node: NodeId, what: String):
            "{node} crashed before it had answered. The proxy sends {what} to another server.",
            "{node} se cayó antes de responder. El proxy envía {what} a otro servidor.",
            "{node} caiu antes de responder. O proxy envia {what} a outro servidor.";
        Refuses(node: NodeId, what: String):
            "{node} is down and refuses the connection. The proxy sends {what} to another server.",
            "{node} está caído y rechaza la conexión. El proxy envía {what} a otro servidor.",
            "{node} está caído e recusa a conexão. O proxy envia {what} a outro servidor.";
        OutcomeUnknown(client: String, what: String):
            "Client {client} got no answer: {what} may have been done, or not.",
            "El cliente {client} no recibió respuesta: {what} puede haberse hecho, o no.",
            "O cliente {client} não recebeu resposta: {what} pode ter sido feito, ou não.";
        Removed(node: NodeId, count: u64):
            "{node} removes {count} of its entries and takes the new leader's instead.",
            "{node} borra {count} de sus entradas y toma en su lugar las del nuevo líder.",
            "{node} apaga {count} das suas entradas e fica com as do novo líder no lugar delas.";
        RemovedWrite(node: NodeId, what: String):
            "{node} removes {what}: the new leader does not have it.",
            "{node} borra {what}: el nuevo líder no lo tiene.",
            "{node} apaga {what}: o novo líder não o tem.";
        RemovedAndSentAgain(node: NodeId, what: String, other: NodeId):
            "{node} removes its {what}, which was never committed. The proxy has sent it again, to {other}.",
            "{node} borra su {what}, que nunca se confirmó. El proxy lo ha enviado otra vez, a {other}.",
            "{node} apaga o seu {what}, que nunca foi confirmado. O proxy o enviou outra vez, a {other}.";
        ErasedCommitted(node: NodeId, index: LogIndex):
            "{node} erases entry {index}, although it was committed: a promised entry is lost.",
            "{node} borra la entrada {index}, aunque estaba confirmada: se pierde una entrada prometida.",
            "{node} apaga a entrada {index}, embora estivesse confirmada: perde-se uma entrada prometida.";
        LeaderCrashed(node: NodeId):
            "{node}, the leader, has crashed. The others notice when its messages stop.",
            "{node}, el líder, se ha caído. Los demás lo notan cuando dejan de llegar sus mensajes.",
            "{node}, o líder, caiu. Os outros percebem quando as suas mensagens param.";
        Crashed(node: NodeId, left: usize, members: usize):
            "{node} has crashed. {left} of {members} servers are left, enough to go on.",
            "{node} se ha caído. Quedan {left} de {members} servidores, suficientes para seguir.",
            "{node} caiu. Restam {left} de {members} servidores, o suficiente para continuar.";
        CrashedTooMany(node: NodeId, left: usize, members: usize):
            "{node} has crashed. That leaves only {left} of {members} servers: without a majority nothing can be decided.",
            "{node} se ha caído. Eso deja solo {left} de {members} servidores: sin mayoría no se puede decidir nada.",
            "{node} caiu. Isso deixa só {left} de {members} servidores: sem maioria nada pode ser decidido.";
        CrashedLast(node: NodeId):
            "{node} has crashed. No server runs: nothing happens until one restarts.",
            "{node} se ha caído. No funciona ningún servidor: no pasa nada hasta que uno se reinicie.",
            "{node} caiu. Nenhum servidor funciona: nada acontece até que um reinicie.";
        Restarted(node: NodeId):
            "{node} is back, with what its disk has kept.",
            "{node} ha vuelto, con lo que guardó su disco.",
            "{node} voltou, com o que o seu disco guardou.";
        Paused(node: NodeId):
            "{node} is paused: it does nothing until it resumes.",
            "{node} está en pausa: no hace nada hasta que se reanude.",
            "{node} está em pausa: não faz nada até ser retomado.";
        Resumed(node: NodeId):
            "{node} goes on where it was paused.",
            "{node} sigue donde quedó en pausa.",
            "{node} continua de onde parou.";
        DiskHangs(node: NodeId):
            "The disk of {node} hangs. {node} still sends and hears messages, but stores nothing.",
            "El disco de {node} se cuelga. {node} aún envía y oye mensajes, pero no guarda nada.",
            "O disco de {node} trava. {node} ainda envia e ouve mensagens, mas não guarda nada.";
        DiskGoesOn(node: NodeId):
            "The disk of {node} works again, and stores what was waiting.",
            "El disco de {node} vuelve a funcionar, y guarda lo que esperaba.",
            "O disco de {node} volta a funcionar, e guarda o que esperava.";
        Isolated(node: NodeId):
            "{node} is cut off: no message gets from it or to it.",
            "{node} queda aislado: no sale ni le llega ningún mensaje.",
            "{node} fica isolado: nenhuma mensagem sai dele nem chega a ele.";
        Partitioned(groups: String):
            "The network splits: {groups}. Messages get through only within a group.",
            "La red se divide: {groups}. Los mensajes solo pasan dentro de un grupo.",
            "A rede se divide: {groups}. As mensagens só passam dentro de um grupo.";
        Cut(links: String):
            "The network is cut at {links}: no message gets through there.",
            "La red está cortada en {links}: ahí no pasa ningún mensaje.",
            "A rede está cortada em {links}: ali não passa nenhuma mensagem.";
        Mended(links: String):
            "The network is mended at {links}: messages get through again.",
            "La red está reparada en {links}: los mensajes vuelven a pasar.",
            "A rede está reparada em {links}: as mensagens voltam a passar.";
        Lost(what: String, from: NodeId, to: NodeId):
            "{what} does not get from {from} to {to}: the network is cut there.",
            "{what} no llega de {from} a {to}: la red está cortada ahí.",
            "{what} não chega de {from} a {to}: a rede está cortada ali.";
        Healed:
            "The network is whole again: no link is cut any more.",
            "La red vuelve a estar entera: ya no hay ningún enlace cortado.",
            "A rede está inteira de novo: já não há nenhum enlace cortado.";
        Members(members: NodeSet):
            "The members change: {members} decide from now on.",
            "Cambian los miembros: desde ahora deciden {members}.",
            "Os membros mudam: a partir de agora decidem {members}.";
        Chaos:
            "Chaos begins: servers crash, and the network fails at random.",
            "Empieza el caos: los servidores se caen y la red falla al azar.",
            "O caos começa: os servidores caem e a rede falha ao acaso.";
        ChaosEnds:
            "The chaos is over, and everything is repaired.",
            "El caos ha terminado, y todo se repara.",
            "O caos terminou, e tudo é reparado.";
    }
}

catalogue! {
    /// The subject of a line in one word.
    pub enum Topic {
        Election: "Election", "Elección", "Eleição";
        Write: "Write", "Escritura", "Escrita";
        Read: "Read", "Lectura", "Leitura";
        Crash: "Crash", "Caída", "Queda";
        Restart: "Restart", "Reinicio", "Reinício";
        Pause: "Pause", "Pausa", "Pausa";
        Disk: "Disk", "Disco", "Disco";
        Partition: "Partition", "Partición", "Partição";
        Cut: "Cut", "Corte", "Corte";
        Healing: "Healing", "Reparación", "Reparo";
        Members: "Members", "Miembros", "Membros";
        Snapshot: "Snapshot", "Instantánea", "Instantâneo";
        Chaos: "Chaos", "Caos", "Caos";
    }
}

/// The state of an entry at the moment of the line that names it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryFate {
    /// The client has asked for it; no log has it yet.
    Requested,
    Stored,
    Committed,
    Removed,
}

impl Line {
    /// Returns the command that the line names, as it stands in the sentence.
    pub fn entry(&self) -> Option<(&str, EntryFate)> {
        Some(match self {
            Self::Asks(_, what) => (what.strip_prefix("put ")?, EntryFate::Requested),
            Self::Appends(_, what) | Self::StaysOpen(what, ..) | Self::Lost(what, ..) => {
                (what, EntryFate::Stored)
            }
            Self::Committed(what, ..) | Self::CommittedWith(what, ..) => {
                (what, EntryFate::Committed)
            }
            Self::RemovedWrite(_, what) | Self::RemovedAndSentAgain(_, what, _) => {
                (what, EntryFate::Removed)
            }
            _ => return None,
        })
    }

    /// Returns `None` for a line that continues what is going on.
    pub fn topic(&self) -> Option<Topic> {
        Some(match self {
            Self::Campaigns(..)
            | Self::CampaignsNext(..)
            | Self::AsksFirst(_)
            | Self::TakesOver(..) => Topic::Election,
            Self::Asks(_, what) if what.starts_with("get ") => Topic::Read,
            Self::Asks(..) => Topic::Write,
            Self::LeaderCrashed(_)
            | Self::Crashed(..)
            | Self::CrashedTooMany(..)
            | Self::CrashedLast(_) => Topic::Crash,
            Self::Restarted(_) => Topic::Restart,
            Self::Paused(_) => Topic::Pause,
            Self::DiskHangs(_) => Topic::Disk,
            Self::Isolated(_) | Self::Partitioned(_) => Topic::Partition,
            Self::Cut(_) => Topic::Cut,
            Self::Mended(_) | Self::Healed | Self::ChaosEnds => Topic::Healing,
            Self::Members(_) => Topic::Members,
            Self::Snapshot(_) => Topic::Snapshot,
            Self::Chaos => Topic::Chaos,
            _ => return None,
        })
    }

    /// `true` for a result that concerns the whole cluster, such as a new leader or a commit.
    pub(crate) const fn is_outcome(&self) -> bool {
        matches!(
            self,
            Self::Leads(..)
                | Self::LeadsToo(..)
                | Self::StaysOpen(..)
                | Self::Committed(..)
                | Self::CommittedWith(..)
                | Self::Lost(..)
                | Self::CampaignsInVain(..)
                | Self::CampaignInTurn(_)
                | Self::CampaignsOutside(_)
                | Self::ErasedCommitted(..)
                | Self::Removed(..)
                | Self::RemovedWrite(..)
                | Self::RemovedAndSentAgain(..)
        )
    }
}

/// The latest line of a run's narration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Narration {
    pub line: Arc<Line>,
    pub at: Time,
    /// The number of the line's event, or 0 at the start.
    pub event: u64,
    /// The term of the entry that the line names; 0 if no log has such an entry.
    pub term: Term,
    /// The index and term of the last committed entry that a server has erased. Raft's rules never do that.
    pub erased: Option<(LogIndex, Term)>,
    shown: AlreadyShown,
    /// The leader after the last event: a server that has crashed no longer knows that it led.
    leader: Option<NodeId>,
}

/// Lines that would repeat. Each is shown once, until a server or a link fails or recovers.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
struct AlreadyShown {
    /// A write was lost on a cut link.
    loss: bool,
    /// Candidates that cannot win.
    in_vain: NodeSet,
    /// A client's write was removed. Later lines about other removed entries would hide that.
    removed_write: bool,
}

impl AlreadyShown {
    /// Returns the line to show, or `None` for a repetition.
    fn filter(&mut self, line: Line) -> Option<Line> {
        let is_new = match line {
            Line::Lost(..) | Line::StaysOpen(..) => !std::mem::replace(&mut self.loss, true),
            Line::CampaignsOutside(node) => self.in_vain.insert(node),
            Line::CampaignsInVain(node, ..) => {
                let is_new = self.in_vain.insert(node);
                if is_new && self.in_vain.len() > 1 {
                    return Some(Line::CampaignInTurn(self.in_vain));
                }
                is_new
            }
            Line::RemovedWrite(..) | Line::RemovedAndSentAgain(..) | Line::ErasedCommitted(..) => {
                self.removed_write = true;
                true
            }
            Line::Removed(..) => !self.removed_write,
            _ => true,
        };
        is_new.then_some(line)
    }
}

const fn changes_connectivity(happening: &Happening) -> bool {
    matches!(
        happening,
        Happening::Crashed(_)
            | Happening::Restarted(_)
            | Happening::Paused(_)
            | Happening::Resumed(_)
            | Happening::LinkCut(..)
            | Happening::LinkHealed(..)
    )
}

impl Default for Narration {
    fn default() -> Self {
        Self {
            line: Arc::new(Line::NobodyLeads),
            at: Time::ZERO,
            event: 0,
            term: Term::ZERO,
            erased: None,
            shown: AlreadyShown::default(),
            leader: None,
        }
    }
}

impl Narration {
    /// Replaces the line if the world's last event was important.
    pub(crate) fn observe(&mut self, world: &World, witness: &Witness, is_safe: bool) {
        if world.happenings().iter().any(changes_connectivity) {
            self.shown = AlreadyShown::default();
        }
        let erased = (!is_safe).then(|| erased_commit(world, witness)).flatten();
        let harm = erased.map(|(node, index, term)| {
            self.erased = Some((index, term));
            (Line::ErasedCommitted(node, index), term)
        });
        let lines = world.happenings().iter().rev();
        let lines = lines.filter_map(|happening| match *happening {
            Happening::Crashed(node) => {
                Some((crashed(node, self.leader == Some(node), world), Term::ZERO))
            }
            Happening::Rule(node, ref rule) if world.sight().is_some() => {
                let line =
                    of_recorded(node, rule, world).or_else(|| of_rule(node, rule, world, witness));
                Some((line?, Term::ZERO))
            }
            _ => of_entry(happening, world, witness)
                .or_else(|| Some((of_happening(happening, world, witness)?, Term::ZERO))),
        });
        // A snapshot often follows a commit in the same event, and the commit matters more.
        let snapshots = world
            .happenings()
            .iter()
            .filter_map(|happening| match *happening {
                Happening::WroteSnapshot { node, .. } if !world.under_load() => {
                    Some((Line::Snapshot(node), Term::ZERO))
                }
                _ => None,
            });
        let mut lines = harm.into_iter().chain(lines).chain(snapshots);
        if let Some((line, term)) =
            lines.find_map(|(line, term)| Some((self.shown.filter(line)?, term)))
        {
            self.term = term;
            self.line = Arc::new(line);
            self.at = world.now();
            self.event = world.events();
        }
        self.leader = world.leader();
    }
}

/// The server that has just put another entry in the place of a committed one, with that one's index and term.
fn erased_commit(world: &World, witness: &Witness) -> Option<(NodeId, LogIndex, Term)> {
    world.happenings().iter().find_map(|happening| {
        let Happening::Rule(node, Rule::TruncateConflict { first, .. }) = *happening else {
            return None;
        };
        // The witness has not seen the commits from before the run began.
        let mut starts = world.config().start.iter();
        let committed = match starts.find(|start| start.commit >= first) {
            Some(start) => *start.log.get(first.0 as usize - 1)?,
            None => witness.committed_term(first)?,
        };
        (world.server(node)?.log().term_at(first)? != committed).then_some((node, first, committed))
    })
}

/// A real cluster may break the rules, so these lines state a change without its usual reason.
fn of_recorded(node: NodeId, rule: &Rule, world: &World) -> Option<Line> {
    let is_election =
        |happening: &Happening| matches!(happening, Happening::Rule(_, Rule::BecomeLeader { .. }));
    Some(match *rule {
        // A new leader may print its no-op in the same line, and the election matters more.
        Rule::LeaderAppend { .. } if world.happenings().iter().any(is_election) => return None,
        Rule::StartElection { term } => Line::CampaignsNext(node, term),
        Rule::GrantVote { to, term } => Line::RecordedVote(node, to, term),
        Rule::BecomeLeader { term } => Line::RecordedLeader(node, term),
        Rule::LeaderAppend { index } | Rule::AppendEntries { last: index, .. } => {
            Line::RecordedAppend(node, index)
        }
        Rule::TruncateConflict { first, .. } => Line::RecordedRemoval(node, first),
        Rule::LeaderCommit { new, .. } | Rule::FollowerCommit { new, .. } => {
            Line::RecordedCommit(node, new)
        }
        _ => return None,
    })
}

/// Returns a line about an entry, with the entry's term.
fn of_entry(happening: &Happening, world: &World, witness: &Witness) -> Option<(Line, Term)> {
    match *happening {
        Happening::Rule(node, Rule::TruncateConflict { first, last }) => {
            Some(removed(node, (first, last), world, witness))
        }
        _ if world.under_load() => None,
        Happening::Rule(node, Rule::LeaderAppend { index }) if world.servers().len() > 1 => {
            let entry = world.server(node)?.log().get(index)?;
            let Payload::Command(command) = &entry.payload else {
                return None;
            };
            Some((
                Line::Appends(node, short_form(&command.operation)),
                entry.term,
            ))
        }
        Happening::Rule(node, Rule::LeaderCommit { old, new }) => {
            committed(node, (old, new), world, witness)
        }
        Happening::Lost(ref head, LossCause::Cut) => lost(head, world),
        _ => None,
    }
}

fn of_happening(happening: &Happening, world: &World, witness: &Witness) -> Option<Line> {
    match *happening {
        Happening::Rule(node, ref rule) => of_rule(node, rule, world, witness),
        Happening::Operation { number, step } if !world.under_load() => {
            of_operation(world.operation(number)?, step, world)
        }
        Happening::Restarted(node) => Some(Line::Restarted(node)),
        Happening::Paused(node) => Some(Line::Paused(node)),
        Happening::Resumed(node) => Some(Line::Resumed(node)),
        Happening::Node { node, change } => {
            let hangs = change?.disk_hangs?;
            hangs.then_some(Line::DiskHangs(node))
        }
        Happening::DiskGoesOn(node) => Some(Line::DiskGoesOn(node)),
        Happening::Isolated(node) => Some(Line::Isolated(node)),
        Happening::Partitioned(ref groups) => Some(Line::Partitioned(joined(groups, " | "))),
        Happening::AllHealed => Some(Line::Healed),
        Happening::LinkCut(..) => links(world, true).map(Line::Cut),
        Happening::LinkHealed(..) => links(world, false).map(Line::Mended),
        Happening::ChaosBegan => Some(Line::Chaos),
        Happening::ChaosEnded => Some(Line::ChaosEnds),
        _ => None,
    }
}

fn of_rule(node: NodeId, rule: &Rule, world: &World, witness: &Witness) -> Option<Line> {
    match *rule {
        Rule::StartPreVote { .. } => Some(in_vain(node, world).unwrap_or(Line::AsksFirst(node))),
        Rule::TakeOver { from } => Some(Line::TakesOver(node, from)),
        Rule::StartElection { .. } if takes_over(node, world) => None,
        Rule::StartElection { term } => {
            if let Some(line) = in_vain(node, world) {
                return Some(line);
            }
            let others = { world.servers().iter() }
                .filter_map(Server::node)
                .filter(|other| {
                    other.id() != node && matches!(other.role(), Role::Candidate { .. })
                });
            let rivals = others.clone().filter(|other| other.current_term() == term);
            let candidates = 1 + rivals.count();
            let rival = others.max_by_key(|other| other.current_term());
            Some(match rival {
                _ if candidates > 2 => Line::CampaignTogether(candidates, term),
                Some(rival) if rival.current_term() == term => Line::CampaignsToo(node, rival.id()),
                None if witness.late_elections().is_none() => Line::Campaigns(node, term),
                _ => Line::CampaignsNext(node, term),
            })
        }
        Rule::BecomeLeader { term } => {
            let voters = world.configuration_of(world.server(node)?).electorate();
            let votes = world
                .happenings()
                .iter()
                .find_map(|happening| match happening {
                    Happening::Rule(_, Rule::CountVote { votes, .. }) => {
                        // A node that the candidate's configuration no longer has may have voted, too.
                        Some(votes.intersection(voters).len())
                    }
                    _ => None,
                });
            let is_outdated = |other: &Server| {
                other.is_leader()
                    && other.hard_state().current_term < term
                    && minority(other, world).is_some()
            };
            let line = if world.servers().iter().any(is_outdated) {
                Line::LeadsToo
            } else {
                Line::Leads
            };
            Some(line(node, votes?, voters.len(), term))
        }
        Rule::StepDown { led } => {
            let term = world.server(node)?.hard_state().current_term;
            // A leader that was removed, or hears from too few, stops in its own term.
            (term > led).then_some(Line::StepsDown(node, term))
        }
        Rule::QuorumLost { .. } => Some(Line::LosesMajority(node)),
        Rule::UseConfiguration { configuration, .. } if world.server(node)?.is_leader() => {
            Some(Line::Members(configuration.electorate()))
        }
        _ => None,
    }
}

/// `true` if the node campaigns because its leader has just told it to.
fn takes_over(node: NodeId, world: &World) -> bool {
    let is_told = |happening: &Happening| matches!(happening, Happening::Rule(id, Rule::TakeOver { .. }) if *id == node);
    world.happenings().iter().any(is_told)
}

/// The running voters that can exchange messages with `node`.
fn reach(node: NodeId, voters: NodeSet, world: &World) -> NodeSet {
    let reaches = |id: &NodeId| {
        let server = world.server(*id);
        server.is_some_and(|server| server.is_up() && !server.is_paused())
            && (*id == node || world.carries(node, *id) && world.carries(*id, node))
    };
    voters.iter().filter(reaches).collect()
}

/// The line for a candidate that cannot win, because it was removed or reaches too few voters.
fn in_vain(node: NodeId, world: &World) -> Option<Line> {
    let leader = world.leader().and_then(|id| world.server(id));
    let is_outside = |leader| !world.configuration_of(leader).is_voter(node);
    if leader.is_some_and(is_outside) {
        return Some(Line::CampaignsOutside(node));
    }
    let (reach, voters) = minority(world.server(node)?, world)?;
    Some(Line::CampaignsInVain(node, reach, voters))
}

/// Returns the number of voters that a server reaches and the number of all voters, unless it reaches a majority.
fn minority(server: &Server, world: &World) -> Option<(usize, usize)> {
    let configuration = world.configuration_of(server);
    let voters = configuration.electorate();
    let reach = reach(server.id(), voters, world);
    (!configuration.is_quorum(reach)).then_some((reach.len(), voters.len()))
}

/// The links that somebody has just cut, or mended: `S1 ↔ S2, S3 → S4`. `None`: the cut is part of a
/// partition, an isolation or chaos, which has a line of its own.
fn links(world: &World, cut: bool) -> Option<String> {
    let mut ways = Vec::new();
    for happening in world.happenings() {
        match *happening {
            Happening::Partitioned(_)
            | Happening::Isolated(_)
            | Happening::AllHealed
            | Happening::ChaosBegan
            | Happening::ChaosEnded => return None,
            Happening::LinkCut(from, to) if cut => ways.push((from, to)),
            Happening::LinkHealed(from, to) if !cut => ways.push((from, to)),
            _ => {}
        }
    }
    let both = |&(from, to): &(NodeId, NodeId)| ways.contains(&(to, from));
    let told = ways.iter().filter(|way| !both(way) || way.0 < way.1);
    let told = told.map(|way| {
        let arrow = if both(way) { '↔' } else { '→' };
        format!("{} {arrow} {}", way.0, way.1)
    });
    Some(joined(told, ", "))
}

/// The line for a client's write that is lost on a link that was already cut.
fn lost(head: &MessageHead, world: &World) -> Option<(Line, Term)> {
    let Says::AppendEntries {
        previous, entries, ..
    } = head.says
    else {
        return None;
    };
    let is_cut = |happening: &Happening| matches!(happening, Happening::LinkCut(..));
    if world.happenings().iter().any(is_cut) {
        return None;
    }
    let sender = world.server(head.from)?;
    let newest_first = (previous.0.0 + 1..=previous.0.0 + entries).rev();
    let mut newest_first = newest_first.take(ENTRIES_MAX as usize);
    newest_first.find_map(|index| {
        let entry = sender.log().get(LogIndex(index))?;
        let Payload::Command(command) = &entry.payload else {
            return None;
        };
        let what = entry_name(LogIndex(index), entry, &command.operation);
        let line = match minority(sender, world) {
            // The sentence would show a committed entry as open.
            _ if LogIndex(index) <= sender.commit_index() => return None,
            Some((reach, voters)) => Line::StaysOpen(what, reach, voters),
            None => Line::Lost(what, head.from, head.to),
        };
        Some((line, entry.term))
    })
}

/// Says that a node has removed these entries. If one of them is a client's write that the node took when it led,
/// the line names that write.
fn removed(
    node: NodeId,
    (first, last): (LogIndex, LogIndex),
    world: &World,
    witness: &Witness,
) -> (Line, Term) {
    let is_removed = |taken: &Taken| taken.node == node && (first..=last).contains(&taken.index);
    let newest_first = world.operations().iter().rev().take(OPERATIONS_MAX);
    let told = newest_first.into_iter().find_map(|record| {
        let taken: Vec<Taken> = witness.taken_of(record.number).flatten().collect();
        let term = taken.iter().find(|taken| is_removed(taken))?.term;
        let what = short_form(&record.operation);
        let again = taken.first().filter(|newest| newest.node != node);
        let line = match again.map(|newest| newest.node).or(record.asked_of) {
            Some(other) if other != node => Line::RemovedAndSentAgain(node, what, other),
            _ => Line::RemovedWrite(node, what),
        };
        Some((line, term))
    });
    told.unwrap_or((Line::Removed(node, last.0 - first.0 + 1), Term::ZERO))
}

/// The line for the last command that the cluster has just committed. It skips commands that an earlier leader
/// committed, and retries that the log already has.
fn committed(
    node: NodeId,
    (old, new): (LogIndex, LogIndex),
    world: &World,
    witness: &Witness,
) -> Option<(Line, Term)> {
    let log = world.server(node)?.log();
    let term = log.get(new)?.term;
    let command_at = |index| match &log.get(index)?.payload {
        Payload::Command(command) => Some(command),
        _ => None,
    };
    let is_new = |index: &LogIndex| {
        let commit = witness.commit(*index);
        commit.is_some_and(|commit| (commit.leader, commit.at) == (node, world.now()))
    };
    let newest_first = (old.0 + 1..=new.0).rev().take(ENTRIES_MAX as usize);
    let mut newest_first = newest_first.map(LogIndex).take_while(is_new);
    newest_first.find_map(|index| {
        let (entry, command) = (log.get(index)?, command_at(index)?);
        let mut before = (index.0.saturating_sub(ENTRIES_MAX)..index.0).map(LogIndex);
        let is_same = |other: &SharedCommand| other.session == command.session;
        if command.session.is_some() && before.any(|index| command_at(index).is_some_and(is_same)) {
            return None;
        }
        let what = entry_name(index, entry, &command.operation);
        if entry.term < term {
            // A leader does not count the copies of an entry from an earlier term (§5.4.2).
            return Some((Line::CommittedWith(what, node, term), entry.term));
        }
        let members = world.configuration_of(world.server(node)?).electorate();
        let has = |id: &NodeId| {
            let server = world.server(*id);
            server.is_some_and(|server| server.keeps(index, entry.term))
        };
        let count = members.iter().filter(has).count();
        Some((Line::Committed(what, count, members.len()), term))
    })
}

/// Names an entry of the starting state by its index, as in `#3`, and any other by its operation.
fn entry_name(index: LogIndex, entry: &Entry<SharedCommand>, operation: &Operation) -> String {
    match crate::sim::is_starting_entry(index, entry) {
        true => format!("#{index}"),
        false => short_form(operation),
    }
}

/// `x=1` for a put, and the usual text for other operations.
fn short_form(operation: &Operation) -> String {
    on_one_line(&match operation {
        Operation::Put { key, value } => format!("{key}={value}"),
        other => other.to_string(),
    })
}

fn of_operation(record: &OperationRecord, step: OperationStep, world: &World) -> Option<Line> {
    let client = || Some(on_one_line(world.client(record.client)?.name()));
    let what = || on_one_line(&record.operation);
    let has_another = world.servers().len() > 1;
    match step {
        OperationStep::Asked(_) => Some(Line::Asks(client()?, what())),
        OperationStep::TimedOut(_)
        | OperationStep::ConnectionRefused(_)
        | OperationStep::ConnectionReset(_)
            if !has_another =>
        {
            None
        }
        OperationStep::TimedOut(node) if record.direct.is_none() => {
            Some(Line::NoAnswer(node, what()))
        }
        // The proxy asks around until somebody leads. Its first round tells enough.
        OperationStep::ConnectionRefused(node) => {
            let is_first_round = record.tries as usize <= world.servers().len();
            is_first_round.then(|| Line::Refuses(node, what()))
        }
        OperationStep::ConnectionReset(node) => Some(Line::CrashedMeanwhile(node, what())),
        // The outcome of a read changes nothing.
        OperationStep::Unknown if matches!(record.operation, Operation::Get { .. }) => None,
        OperationStep::Unknown => Some(Line::OutcomeUnknown(client()?, what())),
        OperationStep::Ok => {
            let Outcome::Ok(Response::Value(value)) = &record.outcome else {
                return None;
            };
            let (key, node) = (on_one_line(record.operation.key()), record.answered_by?);
            Some(match value {
                Some(value) => Line::Reads(client()?, key, on_one_line(value), node),
                None => Line::ReadsNothing(client()?, key, node),
            })
        }
        _ => None,
    }
}

fn crashed(node: NodeId, led: bool, world: &World) -> Line {
    let configuration = world.configuration();
    let runs = |id: &NodeId| world.server(*id).is_some_and(|server| server.is_up());
    if !configuration.members().iter().any(|id| runs(&id)) {
        return Line::CrashedLast(node);
    }
    let members = configuration.electorate();
    let groups = members.iter().map(|id| reach(id, members, world));
    let left = groups.max_by_key(|group| group.len()).unwrap_or_default();
    if !configuration.is_quorum(left) {
        return Line::CrashedTooMany(node, left.len(), members.len());
    }
    let term = |server: &Server| server.hard_state().current_term;
    let led_term = world.server(node).map(term);
    // The others may already be in a later term.
    let mut others = world.servers().iter().filter(|other| other.is_up());
    match led && others.any(|other| Some(term(other)) <= led_term) {
        true => Line::LeaderCrashed(node),
        false => Line::Crashed(node, left.len(), members.len()),
    }
}
