//! The texts about the rules that can be broken on purpose.

use crate::catalogue::catalogue;
use crate::check::Falls;
use crate::raft::Mutant;

catalogue! {
    pub(crate) WrongRulesTexts {
        title: "Break a rule", "Romper una regla", "Quebrar uma regra";
        show: "Show me", "Muéstramelo", "Mostre-me";
        falls_of(property: &str): "falls: {0}", "se viola: {0}", "viola-se: {0}";
        falls_linearizability: "falls: not linearizable", "se viola: linealizable", "viola-se: linearizável";
    }
}

catalogue! {
    /// The mistake of a wrong rule, in one sentence.
    pub(crate) fn WrongRulesTexts::what(Mutant) {
        CommitPriorTerm:
            "A leader commits any entry that a majority has, also one of an earlier term, instead of counting copies of its own term's entries only.",
            "Un líder confirma cualquier entrada que tenga la mayoría, también de un mandato anterior, en vez de contar solo copias de entradas de su propio mandato.",
            "Um líder confirma qualquer entrada que a maioria tenha, também de um mandato anterior, em vez de contar só cópias de entradas do seu próprio mandato.";
        ForgetVote:
            "A restarted node does not remember whom it voted for in its term.",
            "Un nodo reiniciado no recuerda a quién votó en su mandato.",
            "Um nó reiniciado não se lembra em quem votou no seu mandato.";
        ForgetTerm:
            "A restarted node takes the term of its last entry (of its snapshot, or 0, when its log is empty) for its current term, and forgets its vote.",
            "Un nodo reiniciado toma el mandato de su última entrada (el de su instantánea, o 0, si su registro está vacío) por su mandato actual, y olvida su voto.",
            "Um nó reiniciado toma o mandato da sua última entrada (o do seu instantâneo, ou 0, se o registro está vazio) pelo seu mandato atual, e esquece o seu voto.";
        VoteWithoutLogCheck:
            "A node grants its vote without comparing the candidate's log with its own.",
            "Un nodo concede su voto sin comparar el registro del candidato con el suyo.",
            "Um nó concede o voto sem comparar o registro do candidato com o seu.";
        VoteLogLengthOnly:
            "A node that votes compares the lengths of the two logs only, not the terms of their last entries.",
            "Un nodo que vota compara solo las longitudes de los dos registros, no los mandatos de sus últimas entradas.",
            "Um nó que vota compara só os comprimentos dos dois registros, não os mandatos das últimas entradas.";
        VoteClearedSameTerm:
            "A candidate that becomes a follower because another node leads its term forgets that it voted for itself in that term.",
            "Un candidato que pasa a seguidor porque otro nodo lidera su mandato olvida que se votó a sí mismo en ese mandato.",
            "Um candidato que passa a seguidor porque outro nó lidera o seu mandato esquece que votou em si mesmo nesse mandato.";
        CountDuplicateVotes:
            "A candidate counts granted RequestVoteReply messages instead of the voters who sent them.",
            "Un candidato cuenta los mensajes RequestVoteReply concedidos en vez de los votantes que los enviaron.",
            "Um candidato conta as mensagens RequestVoteReply concedidas em vez dos votantes que as enviaram.";
        CountStaleVotes:
            "A candidate counts a granted vote whatever the term of the reply, also one from an earlier election of its own.",
            "Un candidato cuenta un voto concedido sea cual sea el mandato de la respuesta, también el de una elección suya anterior.",
            "Um candidato conta um voto concedido qualquer que seja o mandato da resposta, também o de uma eleição sua anterior.";
        AppendWithoutTermCheck:
            "A follower accepts an AppendEntries when it has any entry at the previous index, whatever the term of that entry.",
            "Un seguidor acepta un AppendEntries cuando tiene una entrada cualquiera en el índice anterior, sea cual sea el mandato de esa entrada.",
            "Um seguidor aceita um AppendEntries quando tem uma entrada qualquer no índice anterior, qualquer que seja o mandato dessa entrada.";
        TruncateOnHeartbeat:
            "A follower that accepts an AppendEntries deletes everything in its log after the last entry that the message covers, also where nothing conflicts.",
            "Un seguidor que acepta un AppendEntries borra todo lo que hay en su registro después de la última entrada que el mensaje cubre, también donde nada está en conflicto.",
            "Um seguidor que aceita um AppendEntries apaga tudo o que há no seu registro depois da última entrada que a mensagem cobre, também onde nada está em conflito.";
        AckOwnLastIndex:
            "A follower answers an AppendEntries without entries as matching up to the end of its own log, without looking at the previous entry.",
            "Un seguidor responde a un AppendEntries sin entradas que coincide hasta el final de su propio registro, sin mirar la entrada anterior.",
            "Um seguidor responde a um AppendEntries sem entradas que coincide até o fim do seu próprio registro, sem olhar a entrada anterior.";
        CommitOwnLastIndex:
            "A follower takes over the leader's commit index from every AppendEntries of its term, as far as its own log reaches, instead of as far as an accepted message has verified.",
            "Un seguidor adopta el índice confirmado del líder de cada AppendEntries de su mandato, hasta donde llega su propio registro, en vez de hasta donde lo ha verificado un mensaje aceptado.",
            "Um seguidor adota o índice confirmado do líder de cada AppendEntries do seu mandato, até onde o seu próprio registro chega, em vez de até onde uma mensagem aceita o verificou.";
        MatchFromNack:
            "A leader takes a refused AppendEntries for an accepted one: it counts the follower as matching up to the last entry that the message carried (its previous index when it carried none) and does not go back.",
            "Un líder toma un AppendEntries rechazado por uno aceptado: da por coincidente al seguidor hasta la última entrada que el mensaje llevaba (su índice anterior si no llevaba ninguna) y no retrocede.",
            "Um líder toma um AppendEntries recusado por um aceito: dá o seguidor por coincidente até a última entrada que a mensagem levava (o índice anterior se não levava nenhuma) e não recua.";
        AckBeforeFsync:
            "A node counts entries as soon as they are in memory: a follower acknowledges them, and a leader counts itself, before its disk has them (terms, votes and snapshots still wait).",
            "Un nodo cuenta las entradas en cuanto están en memoria: un seguidor acusa recibo de ellas, y un líder se cuenta a sí mismo, antes de que su disco las tenga (mandatos, votos e instantáneas sí esperan).",
            "Um nó conta as entradas assim que estão na memória: um seguidor as reconhece (ack), e um líder conta a si mesmo, antes que o disco as tenha (mandatos, votos e instantâneos ainda esperam).";
        ApplyBeforeCommit:
            "A node applies an entry as soon as it is in its log.",
            "Un nodo aplica una entrada en cuanto está en su registro.",
            "Um nó aplica uma entrada assim que está no seu registro.";
        LeaderDropsStuckEntry:
            "A leader deletes the entries at the end of its log that have waited for their commit for longer than the longest election timeout.",
            "Un líder borra las entradas del final de su registro que han esperado su confirmación más que el plazo de elección más largo.",
            "Um líder apaga as entradas do fim do seu registro que esperaram pela confirmação mais do que o prazo de eleição mais longo.";
        ConfigBeforeOwnTermCommit:
            "A leader starts a membership change before it has committed an entry of its own term.",
            "Un líder empieza un cambio de miembros antes de haber confirmado una entrada de su propio mandato.",
            "Um líder começa uma mudança de membros antes de ter confirmado uma entrada do seu próprio mandato.";
        SwitchConfigDirectly:
            "A change of several members appends the new configuration at once instead of the joint one, and each node uses it as soon as it is in its log.",
            "Un cambio de varios miembros añade de inmediato la configuración nueva en vez de la conjunta, y cada nodo la usa en cuanto está en su registro.",
            "Uma mudança de vários membros acrescenta de imediato a configuração nova em vez da conjunta, e cada nó a usa assim que está no seu registro.";
        ReadBeforeOwnTermCommit:
            "A new leader answers read-index reads from its commit index as it stands, before an entry of its own term is committed (it still confirms with a majority that it leads).",
            "Un líder nuevo responde lecturas read-index desde su índice confirmado tal como está, antes de que se confirme una entrada de su propio mandato (aún comprueba con una mayoría que lidera).",
            "Um líder novo responde leituras read-index a partir do seu índice confirmado tal como está, antes que uma entrada do seu próprio mandato seja confirmada (ainda verifica com uma maioria que lidera).";
        ReadWithoutQuorum:
            "A leader answers a read-index read at once, without confirming with a majority that it still leads.",
            "Un líder responde una lectura read-index de inmediato, sin comprobar con una mayoría que aún lidera.",
            "Um líder responde uma leitura read-index de imediato, sem verificar com uma maioria que ainda lidera.";
        LeaseAcrossTransfer:
            "A leader goes on answering reads under its lease after it has sent TimeoutNow.",
            "Un líder sigue respondiendo lecturas con su lease después de haber enviado TimeoutNow.",
            "Um líder continua a responder leituras com o seu lease depois de ter enviado TimeoutNow.";
        NoClientDedup:
            "The state machine applies a client's operation again when a retry has put it into the log a second time.",
            "La máquina de estados aplica otra vez la operación de un cliente cuando un reintento la ha puesto por segunda vez en el registro.",
            "A máquina de estados aplica de novo a operação de um cliente quando uma nova tentativa a pôs pela segunda vez no registro.";
        InstallOldSnapshot:
            "A node installs every InstallSnapshot of its term, also one that ends before its own commit index, and drops its log beyond.",
            "Un nodo instala cada InstallSnapshot de su mandato, también uno que termina antes de su propio índice confirmado, y desecha el resto de su registro.",
            "Um nó instala cada InstallSnapshot do seu mandato, também um que termina antes do seu próprio índice confirmado, e descarta o resto do seu registro.";
        MatchCanRegress: "An old acknowledgement lowers matchIndex.",
            "Un acuse antiguo baja matchIndex.", "Um reconhecimento (ack) antigo baixa matchIndex.";
        LeaseIgnoresClocks:
            "A lease lasts a full election timeout of the leader's own clock, with no margin for clock rates.",
            "Un lease dura un plazo de elección completo del reloj del propio líder, sin margen para el ritmo de los relojes.",
            "Um lease dura um prazo de eleição inteiro do relógio do próprio líder, sem margem para o ritmo dos relógios.";
        SnapshotKeepsConflictingLog:
            "Installing a snapshot keeps the log behind it even if it conflicts.",
            "Al instalar una instantánea se conserva el registro que sigue aunque esté en conflicto.",
            "Ao instalar um instantâneo conserva-se o registro que se segue mesmo em conflito.";
        VoteOnlyForNewerLog:
            "A node grants its vote only when the candidate's log is more up to date than its own, not when it is as up to date.",
            "Un nodo concede su voto solo cuando el registro del candidato está más al día que el suyo, no cuando está igual de al día.",
            "Um nó concede o voto só quando o registro do candidato está mais atualizado que o seu, não quando está igualmente atualizado.";
        LeadOnInHigherTerm:
            "A leader that learns of a higher term adopts it and keeps leading.",
            "Un líder que sabe de un mandato más alto lo adopta y sigue liderando.",
            "Um líder que sabe de um mandato mais alto o adota e continua a liderar.";
        SkipNoOp:
            "A new leader does not append an entry without a command (no-op) at the start of its term: what earlier leaders left uncommitted waits for the next write, and so do reads.",
            "Un líder nuevo no añade una entrada sin comando (no-op) al empezar su mandato: lo que líderes anteriores dejaron sin confirmar espera a la próxima escritura, y las lecturas también.",
            "Um líder novo não acrescenta uma entrada sem comando (no-op) no início do seu mandato: o que líderes anteriores deixaram sem confirmar espera pela próxima escrita, e as leituras também.";
        CommitNeedsAll:
            "A leader commits an entry only when all voters have it, instead of a majority.",
            "Un líder confirma una entrada solo cuando la tienen todos los votantes, en vez de una mayoría.",
            "Um líder confirma uma entrada só quando todos os votantes a têm, em vez de uma maioria.";
        CommitStopsAtPriorTerm:
            "A leader that looks for entries to commit stops at the first one of an earlier term, instead of skipping over it to those of its own term.",
            "Un líder que busca entradas que confirmar se detiene en la primera de un mandato anterior, en vez de saltarla hasta las de su propio mandato.",
            "Um líder que procura entradas para confirmar para na primeira de um mandato anterior, em vez de saltá-la até as do seu próprio mandato.";
        VoteClearedAfterPreVote:
            "A pre-candidate that becomes a follower because another node leads its term forgets whom it voted for in that term.",
            "Un precandidato que pasa a seguidor porque otro nodo lidera su mandato olvida a quién votó en ese mandato.",
            "Um pré-candidato que passa a seguidor porque outro nó lidera o seu mandato esquece em quem votou nesse mandato.";
        RemovedLeaderCountsItself:
            "A leader that is being removed counts its own copy of an entry for the majority of the remaining voters.",
            "Un líder que está siendo eliminado cuenta su propia copia de una entrada para la mayoría de los votantes que quedan.",
            "Um líder que está sendo removido conta a sua própria cópia de uma entrada para a maioria dos votantes que ficam.";
        LeaveJointBeforeCommit:
            "A leader leaves the joint configuration as soon as one node has it, before it is committed.",
            "Un líder abandona la configuración conjunta en cuanto la tiene un nodo, antes de que se confirme.",
            "Um líder abandona a configuração conjunta assim que um nó a tem, antes que seja confirmada.";
        ReadConfirmedByEarlierReply:
            "A leader that has confirmed one read with a majority counts those replies for later reads too.",
            "Un líder que ha comprobado una lectura con una mayoría cuenta esas respuestas también para lecturas posteriores.",
            "Um líder que verificou uma leitura com uma maioria conta essas respostas também para leituras posteriores.";
        IgnoreTermOfRefusedPreVote:
            "A pre-candidate that is refused does not adopt the higher term of the reply, so it asks in vain again and again.",
            "Un precandidato rechazado no adopta el mandato más alto de la respuesta, así que pregunta en vano una y otra vez.",
            "Um pré-candidato recusado não adota o mandato mais alto da resposta, por isso pergunta em vão repetidamente.";
        LearnerRefusesVote:
            "A node that has no vote by its own log refuses its vote, even if it has become a voter without knowing it yet.",
            "Un nodo que no tiene voto según su propio registro niega su voto, aunque ya sea votante y aún no lo sepa.",
            "Um nó que não tem voto segundo o seu próprio registro recusa o voto, mesmo que já seja votante e ainda não o saiba.";
        IgnoreRefusedHeartbeat:
            "A leader does not go back when a follower refuses a heartbeat: entries that were lost on the way are not sent again until the next write.",
            "Un líder no retrocede cuando un seguidor rechaza un latido: las entradas que se perdieron en el camino no se envían de nuevo hasta la próxima escritura.",
            "Um líder não recua quando um seguidor recusa um batimento: as entradas que se perderam no caminho não são enviadas de novo até a próxima escrita.";
        TransferNeverTimesOut:
            "A leader that has begun a leadership transfer never gives it up, and accepts no writes meanwhile.",
            "Un líder que ha empezado a transferir su liderazgo nunca desiste, y mientras tanto no acepta escrituras.",
            "Um líder que começou a transferir a sua liderança nunca desiste, e enquanto isso não aceita escritas.";
        NextLeaderStaysJoint:
            "A new leader does not leave the joint configuration that an earlier leader began.",
            "Un líder nuevo no abandona la configuración conjunta que empezó un líder anterior.",
            "Um líder novo não abandona a configuração conjunta que um líder anterior começou.";
    }
}

impl WrongRulesTexts {
    /// Names the property that the wrong rule violates.
    pub(crate) fn falls(self, falls: Falls) -> String {
        match falls {
            Falls::Property(property) => self.falls_of(property.title(self.lang())),
            Falls::Linearizability => self.falls_linearizability().to_owned(),
        }
    }
}
