//! The texts of the inspector and the card.

use crate::catalogue::catalogue;
use crate::inspect::GroupName;
use crate::raft::{LogIndex, NodeId, Term, Time};

catalogue! {
    pub(crate) InspectorTexts {
        title: "Inspector", "Inspector", "Inspetor";
        empty:
            "Nothing is selected. Click an entry in the logs, a message on its way or an operation, or choose “Ask why” in the menu of a node (right click it or hold it). Everything that is known of it appears here. Escape ends the selection.",
            "No hay nada seleccionado. Haz clic en una entrada de los registros, un mensaje en camino o una operación, o elige «Preguntar por qué» en el menú de un nodo (clic derecho o mantenlo pulsado). Aquí aparece todo lo que se sabe de ello. Escape quita la selección.",
            "Nada está selecionado. Clique em uma entrada dos registros, uma mensagem a caminho ou uma operação, ou escolha “Perguntar por quê” no menu de um nó (clique direito ou segure-o). Aqui aparece tudo o que se sabe disso. Escape desfaz a seleção.";
        who_leads: "Who leads", "Quién lidera", "Quem lidera";
        why_leads: "Who leads, and why?", "¿Quién lidera, y por qué?", "Quem lidera, e por quê?";
        unsent:
            "This message has yet to be sent at this moment.",
            "Este mensaje aún no se ha enviado en este momento.",
            "Esta mensagem ainda não foi enviada neste momento.";
        arrived(at: Time): "It arrived at {0}.", "Llegó a los {0}.", "Chegou aos {0}.";
        was_lost(at: Time): "It was lost at {0} on its way.", "Se perdió a los {0} por el camino.", "Perdeu-se aos {0} a caminho.";
        was_cut(at: Time): "It was lost at {0}: the link was cut.", "Se perdió a los {0}: el enlace estaba cortado.",
            "Perdeu-se aos {0}: o enlace estava cortado.";
        found_down(at: Time): "It was lost at {0}: its receiver was down.", "Se perdió a los {0}: su receptor estaba caído.",
            "Perdeu-se aos {0}: o receptor estava caído.";
        was_dropped(at: Time): "It was dropped at {0} by hand, or as the scenario says.", "Se descartó a los {0}, a mano o según el escenario.",
            "Foi descartada aos {0}, à mão ou como diz o cenário.";
        gone:
            "It is not there at this moment.",
            "No está ahí en este momento.",
            "Não está lá neste momento.";
        inspect: "Inspect", "Inspeccionar", "Inspecionar";
        unselect: "End the selection", "Quitar la selección", "Desfazer a seleção";
        caption: "Why", "Por qué", "Por quê";
        copy: "Copy as JSON", "Copiar como JSON", "Copiar como JSON";
        copied: "Copied", "Copiado", "Copiado";
        copy_yourself:
            "The browser does not let the page copy. Copy it from here:",
            "El navegador no deja que la página copie. Cópialo de aquí:",
            "O navegador não deixa a página copiar. Copie daqui:";
        node(node: NodeId): "Server {0}", "Servidor {0}", "Servidor {0}";
        entry(node: NodeId, index: LogIndex): "Entry {1} of {0}", "Entrada {1} de {0}", "Entrada {1} de {0}";
        message(id: u64): "Message {0}", "Mensaje {0}", "Mensagem {0}";
        message_between(kind: &str, from: NodeId, to: NodeId): "{0}, {1} to {2}", "{0}, de {1} a {2}", "{0}, de {1} para {2}";
        operation(number: u64): "Operation {0}", "Operación {0}", "Operação {0}";
        figure: "Figure 2", "Figura 2", "Figura 2";
        votes: "Votes", "Votos", "Votos";
        changed(event: u64):
            "What event {0} changed", "Lo que cambió el evento {0}", "O que o evento {0} mudou";
        nothing_changed: "Nothing of it.", "Nada de ello.", "Nada disso.";
        before: "before", "antes", "antes";
        after: "after", "después", "depois";
        field: "Field", "Campo", "Campo";
        stored: "stored", "guardada", "guardada";
        durable: "on its disk", "en su disco", "no seu disco";
        learned: "known committed", "sabe confirmada", "sabe confirmada";
        applied: "applied", "aplicada", "aplicada";
        proposed_by(node: NodeId, at: Time):
            "Proposed by {0} at {1}.", "Propuesta por {0} a los {1}.", "Proposta por {0} aos {1}.";
        committed_by(node: NodeId, at: Time):
            "Committed at {1}, which {0} knew first.",
            "Confirmada a los {1}; {0} lo supo primero.",
            "Confirmada aos {1}; {0} soube primeiro.";
        looking:
            "Looking through the past…", "Buscando en el pasado…", "Procurando no passado…";
        other_term(term: Term): "another, of term {0}", "otra, del mandato {0}", "outra, do mandato {0}";
        yes: "yes", "sí", "sim";
        no: "no", "no", "não";
        none: "none", "ninguno", "nenhum";
        go: "Go there", "Ir allí", "Ir para lá";
        at_start: "the start of the run", "el inicio de la ejecución", "o início da execução";
    }
}

catalogue! {
    pub(crate) fn InspectorTexts::heading(GroupName) {
        Persistent: "Persistent state", "Estado persistente", "Estado persistente";
        Volatile: "Volatile state", "Estado volátil", "Estado volátil";
        Leader: "Leader state", "Estado de líder", "Estado de líder";
        Role: "Role", "Papel", "Papel";
        Disk: "On its disk", "En su disco", "No seu disco";
        Timers: "Clock and timers", "Reloj y temporizadores", "Relógio e temporizadores";
        Snapshot: "Snapshot", "Instantánea", "Instantâneo";
        Configuration: "Configuration", "Configuración", "Configuração";
        Lease: "Lease", "Lease", "Lease";
        Requests: "Requests that wait", "Peticiones en espera", "Pedidos em espera";
        Machine: "State machine", "Máquina de estados", "Máquina de estados";
        Message: "Message", "Mensaje", "Mensagem";
        Body: "What it carries", "Lo que lleva", "O que leva";
        Transit: "Its way", "Su camino", "O seu caminho";
        Entry: "Entry", "Entrada", "Entrada";
        Copies: "Its way to every node", "Su camino a cada nodo", "O seu caminho a cada nó";
        Operation: "What was asked", "Lo que se pidió", "O que foi pedido";
        Outcome: "What became of it", "Qué fue de ello", "O que foi feito disso";
    }
}
