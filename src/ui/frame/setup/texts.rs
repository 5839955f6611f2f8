//! The texts of the sheet *New run…*.

use crate::catalogue::catalogue;

catalogue! {
    pub(crate) SetupTexts {
        new_run: "New run", "Nueva ejecución", "Nova execução";
        nodes: "Servers", "Servidores", "Servidores";
        seed: "Seed", "Semilla", "Semente";
        random_seed: "Another", "Otra", "Outra";
        seed_hint: "The same seed gives the same run.", "La misma semilla da la misma ejecución.",
            "A mesma semente dá a mesma execução.";
        open: "Open a run or a Raft log…", "Abrir una ejecución o un registro de Raft…",
            "Abrir uma execução ou um registro de Raft…";
        start: "Start", "Empezar", "Começar";
        defaults: "Usual settings", "Ajustes habituales", "Ajustes habituais";
        whole(low: u64, high: u64): "Give a whole number from {0} to {1}.",
            "Escribe un número entero de {0} a {1}.", "Escreva um número inteiro de {0} a {1}.";
    }
}

catalogue! {
    pub(crate) SettingsTexts {
        elections: "Elections", "Elecciones", "Eleições";
        storage: "Disk and log", "Disco y registro", "Disco e registro";
        clients: "Clients", "Clientes", "Clientes";
        replication: "Replication", "Replicación", "Replicação";
        from: "from", "de", "de";
        to: "to", "a", "a";
        bound:
            "Give a number from 1 to 1000, such as 1.25.",
            "Escribe un número de 1 a 1000, como 1,25.",
            "Escreva um número de 1 a 1000, como 1,25.";
        millis(low: u64, high: u64): "Give milliseconds from {0} to {1}.",
            "Escribe milisegundos de {0} a {1}.", "Escreva milissegundos de {0} a {1}.";
        order:
            "The longest must not be below the shortest.",
            "El más largo no puede ser menor que el más corto.",
            "O mais longo não pode ser menor que o mais curto.";
    }
}
