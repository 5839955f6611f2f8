//! The sentences for happenings of messages, nodes and the network.

use crate::catalogue::{Lang, say};
use crate::raft::{NodeId, NodeSet, Span};
use crate::sim::{
    Happening, LossCause, MessageHead, NetworkConditions, NodeChange, Probability, ReadFrom, Says,
};
use crate::why::Say;

impl Say for Happening {
    fn say(&self, lang: Lang) -> String {
        match self {
            Self::Sent(head) => head.say(lang),
            Self::Delivered(head) => {
                let (from, to, what) = (head.from, head.to, name(head, lang));
                say!(
                    lang,
                    "{to} receives {what} from {from}",
                    "{to} recibe {what} de {from}",
                    "{to} recebe {what} de {from}"
                )
            }
            Self::Lost(head, cause) => lost(head, *cause, lang),
            Self::Duplicated(head) => {
                let what = on_its_way(head, lang);
                say!(
                    lang,
                    "{what} is doubled on its way",
                    "{what} se duplica en el camino",
                    "{what} se duplica no caminho"
                )
            }
            Self::Copied(head, _) => {
                let what = on_its_way(head, lang);
                say!(
                    lang,
                    "{what}: a copy is on its way",
                    "{what}: una copia está en camino",
                    "{what}: uma cópia está a caminho"
                )
            }
            Self::Delayed(head, by) => {
                let what = on_its_way(head, lang);
                say!(
                    lang,
                    "{what} is held up for {by}",
                    "{what} se retrasa {by}",
                    "{what} se atrasa {by}"
                )
            }
            Self::ElectionTimeout(node) => say!(
                lang,
                "the election timeout of {node} has passed",
                "ha vencido el plazo de elección de {node}",
                "venceu o prazo de eleição de {node}"
            ),
            Self::HeartbeatTimeout(node) => say!(
                lang,
                "{node} sends heartbeats",
                "{node} envía latidos",
                "{node} envia batimentos"
            ),
            Self::Rule(node, rule) => format!("{node} {}", rule.say(lang)),
            Self::Applied {
                node,
                index,
                duplicate: false,
                ..
            } => say!(
                lang,
                "{node} applies entry {index}",
                "{node} aplica la entrada {index}",
                "{node} aplica a entrada {index}"
            ),
            Self::Applied { node, index, .. } => say!(
                lang,
                "{node} skips entry {index}, a retry that it has applied before",
                "{node} omite la entrada {index}, un reintento que ya había aplicado",
                "{node} pula a entrada {index}, uma nova tentativa que já tinha aplicado"
            ),
            Self::SessionExpired { node, index } => say!(
                lang,
                "{node} skips entry {index}, as its client's session has expired",
                "{node} omite la entrada {index}, pues la sesión de su cliente ha caducado",
                "{node} pula a entrada {index}, pois a sessão do seu cliente expirou"
            ),
            Self::Restored { node, snapshot } => {
                let index = snapshot.index;
                say!(
                    lang,
                    "{node} sets its state to that of the snapshot up to entry {index}",
                    "{node} toma el estado de la instantánea hasta la entrada {index}",
                    "{node} assume o estado do instantâneo até a entrada {index}"
                )
            }
            Self::Wrote {
                node,
                log: Some((first, last, 1..)),
                ..
            } if last < first => say!(
                lang,
                "{node} deletes what follows entry {last} in its log",
                "{node} borra lo que sigue a la entrada {last} en su registro",
                "{node} apaga o que segue a entrada {last} no seu registro"
            ),
            // `tell` makes no line for these.
            Self::Wrote { .. } | Self::Durable { .. } | Self::WroteSnapshot { .. } => String::new(),
            // `OperationLine` has the sentence, because it needs the client's name.
            Self::Operation { .. } => String::new(),
            Self::Crashed(node) => {
                say!(lang, "{node} crashes", "{node} se cae", "{node} cai")
            }
            Self::Restarted(node) => say!(
                lang,
                "{node} restarts from its disk",
                "{node} reinicia desde su disco",
                "{node} reinicia a partir do seu disco"
            ),
            Self::Paused(node) => say!(
                lang,
                "{node} is paused",
                "{node} queda en pausa",
                "{node} fica em pausa"
            ),
            Self::Resumed(node) => say!(
                lang,
                "{node} resumes",
                "{node} se reanuda",
                "{node} é retomado"
            ),
            Self::Wiped(node) => say!(
                lang,
                "the disk of {node} is wiped",
                "se borra el disco de {node}",
                "o disco de {node} é apagado"
            ),
            Self::Added(node) => say!(
                lang,
                "{node} is added with an empty disk, and knows of no cluster yet",
                "se añade {node} con un disco vacío, y aún no conoce ningún clúster",
                "{node} é adicionado com um disco vazio, e ainda não conhece nenhum cluster"
            ),
            Self::Isolated(node) => say!(
                lang,
                "{node} is cut off from all others",
                "{node} queda aislado de todos los demás",
                "{node} fica isolado de todos os outros"
            ),
            Self::Clock { node, rate } => say!(
                lang,
                "the clock of {node} runs at {rate} of true time",
                "el reloj de {node} va a {rate} del tiempo real",
                "o relógio de {node} anda a {rate} do tempo real"
            ),
            Self::LinkCut(from, to) => say!(
                lang,
                "the link from {from} to {to} is cut",
                "se corta el enlace de {from} a {to}",
                "o enlace de {from} a {to} é cortado"
            ),
            Self::LinkHealed(from, to) => say!(
                lang,
                "the link from {from} to {to} is healed",
                "se repara el enlace de {from} a {to}",
                "o enlace de {from} a {to} é reparado"
            ),
            Self::Link {
                from,
                to,
                conditions,
            } => link(*from, *to, *conditions, lang),
            Self::Network(_) => say!(
                lang,
                "the conditions of the network change",
                "cambian las condiciones de la red",
                "as condições da rede mudam"
            ),
            Self::Reads(ReadFrom::Leader) => say!(
                lang,
                "the proxy sends reads to the leader",
                "el proxy envía las lecturas al líder",
                "o proxy envia as leituras ao líder"
            ),
            Self::Reads(ReadFrom::Followers) => say!(
                lang,
                "the proxy sends reads to followers",
                "el proxy envía las lecturas a los seguidores",
                "o proxy envia as leituras aos seguidores"
            ),
            Self::Partitioned(groups) => {
                let groups: Vec<String> = groups.iter().map(NodeSet::to_string).collect();
                let groups = groups.join(" | ");
                say!(
                    lang,
                    "the network falls apart: {groups}",
                    "la red se divide: {groups}",
                    "a rede se divide: {groups}"
                )
            }
            Self::AllHealed => say!(
                lang,
                "every link is healed",
                "se reparan todos los enlaces",
                "todos os enlaces são reparados"
            ),
            Self::ChaosBegan => say!(lang, "chaos begins", "empieza el caos", "o caos começa"),
            Self::ChaosEnded => say!(
                lang,
                "chaos ends, and everything is healed",
                "termina el caos, y todo se repara",
                "o caos termina, e tudo é reparado"
            ),
            Self::Node { node, change } => own_settings(*node, *change, lang),
            Self::DiskGoesOn(node) => say!(
                lang,
                "the disk of {node} works again",
                "el disco de {node} vuelve a funcionar",
                "o disco de {node} volta a funcionar"
            ),
            Self::LoadStopped => say!(
                lang,
                "the load is stopped",
                "se detiene la carga",
                "a carga é parada"
            ),
        }
    }
}

fn name(head: &MessageHead, lang: Lang) -> String {
    match head.says {
        Says::AppendEntries { entries: 0, .. } => {
            say!(lang, "a heartbeat", "un latido", "um batimento")
        }
        _ => head.kind().name().to_owned(),
    }
}

/// "a heartbeat from S1 to S2".
fn on_its_way(head: &MessageHead, lang: Lang) -> String {
    let (from, to, what) = (head.from, head.to, name(head, lang));
    say!(
        lang,
        "{what} from {from} to {to}",
        "{what} de {from} a {to}",
        "{what} de {from} para {to}"
    )
}

fn lost(head: &MessageHead, cause: LossCause, lang: Lang) -> String {
    let (what, to) = (on_its_way(head, lang), head.to);
    match cause {
        LossCause::Loss => say!(
            lang,
            "{what} is lost",
            "{what} se pierde",
            "{what} se perde"
        ),
        LossCause::Cut => say!(
            lang,
            "{what} is lost on the cut link",
            "{what} se pierde en el enlace cortado",
            "{what} se perde no enlace cortado"
        ),
        LossCause::Down => say!(
            lang,
            "{what} is lost, as {to} is down",
            "{what} se pierde, pues {to} está caído",
            "{what} se perde, pois {to} está caído"
        ),
        LossCause::Dropped => say!(
            lang,
            "{what} is dropped",
            "{what} se descarta",
            "{what} é descartado"
        ),
    }
}

fn link(from: NodeId, to: NodeId, conditions: Option<NetworkConditions>, lang: Lang) -> String {
    let Some(conditions) = conditions else {
        return say!(
            lang,
            "the link from {from} to {to} is as the network again",
            "el enlace de {from} a {to} vuelve a ser como la red",
            "o enlace de {from} a {to} volta a ser como a rede"
        );
    };
    let (low, high) = conditions.latency;
    let latency = match low == high {
        true => Span(low).to_string(),
        false => format!("{}–{}", Span(low), Span(high)),
    };
    let loss = percent(conditions.loss);
    say!(
        lang,
        "the link from {from} to {to} takes {latency} from here on, and loses {loss} %",
        "el enlace de {from} a {to} tarda desde ahora {latency}, y pierde el {loss} %",
        "o enlace de {from} a {to} leva a partir de agora {latency}, e perde {loss} %"
    )
}

fn own_settings(node: NodeId, change: Option<NodeChange>, lang: Lang) -> String {
    let Some(change) = change else {
        return say!(
            lang,
            "{node} has the settings of the cluster again",
            "{node} vuelve a tener los ajustes del clúster",
            "{node} volta a ter os ajustes do cluster"
        );
    };
    let mut said = Vec::new();
    if change.disk_hangs == Some(true) {
        said.push(say!(
            lang,
            "the disk of {node} hangs: it makes nothing durable",
            "el disco de {node} se cuelga: no hace duradero nada",
            "o disco de {node} trava: não torna nada durável"
        ));
    }
    if let Some(sync) = change.sync {
        said.push(say!(
            lang,
            "the disk of {node} takes {sync} for a write from here on",
            "el disco de {node} tarda desde ahora {sync} en una escritura",
            "o disco de {node} leva a partir de agora {sync} para uma escrita"
        ));
    }
    // The other settings rarely change, and the step names them.
    if said.is_empty() {
        said.push(say!(
            lang,
            "{node} gets settings of its own",
            "{node} recibe ajustes propios",
            "{node} recebe ajustes próprios"
        ));
    }
    said.join("; ")
}

/// Rounds to two decimals.
fn percent(probability: Probability) -> f64 {
    let hundredths = (probability.numerator() * 10_000 + Probability::ONE / 2) / Probability::ONE;
    hundredths as f64 / 100.0
}
