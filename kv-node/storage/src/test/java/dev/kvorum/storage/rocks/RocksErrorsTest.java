package dev.kvorum.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.storage.rocks.RocksErrors.Meaning;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.Status.Code;
import org.rocksdb.Status.SubCode;

class RocksErrorsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Corruption | block checksum mismatch: stored = 1, computed = 2 in 000012.sst offset 0 size 9 | DAMAGE
            Corruption | Can't access /000012.sst: IO error: While stat a file for size: 000012.sst: \
            Input/output error | UNAVAILABLE
            IOError | No such file or directory: While open a file for random read: 000012.sst | DAMAGE
            IOError | While pread offset 0 len 53: 000012.sst: Input/output error | UNAVAILABLE
            IOError | No space left on device: While appending to file: 000013.sst | UNAVAILABLE
            InvalidArgument | data/store/rocksdb/CURRENT: does not exist (create_if_missing is false) | DAMAGE
            InvalidArgument | Column families not opened: index | UNKNOWN_FORMAT
            NotSupported | Unknown record type in the log | UNKNOWN_FORMAT
            Busy | a lock | UNAVAILABLE""")
    void onlyWrongBytesAndMissingFilesAreDamage(Code code, String text, Meaning meaning) {
        var failure = new RocksDBException(text, new Status(code, SubCode.None, text));
        assertThat(RocksErrors.meaning(failure)).isEqualTo(meaning);
    }
}
