module flotilla/recorder

go 1.16
