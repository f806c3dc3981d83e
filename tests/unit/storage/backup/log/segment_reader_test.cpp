#include "messages/chat/files/file_keys.hpp"
#include "storage/backup/log/segment_reader.hpp"
#include "tests/support/entry_maker.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

namespace jindou::storage::backup_log {

namespace {

/// A segment with two batches.
class segment_reader_test : public testing::Test {
protected:
  segment_reader_test() {
    first.runs = {{1, 2, 900, {entry(), entry()}}};
    first.digests = {{1, 3, UINT64_MAX}};
    first.files = {{new_file_key("u", {2, "g"}, "image/png",
                                 byte_vector(file_key_part_bytes)),
                    5, UINT32_MAX}};
    second.runs = {{1, 4, 2'000, {entry()}}};
    append(frame_of(header));
    append(frame_of(first));
    append(frame_of(second));
  }

  shared_bytes entry() {
    return shared_bytes{make(command::user_put{"u", ""})};
  }

  void append(const byte_vector& frame) {
    bytes += as_text(frame);
    ends.push_back(bytes.size());
  }

  result<segment_reader> open(const std::string& content) const {
    std::ofstream{folder / "1.log", std::ios::binary} << content;
    return segment_reader::open(folder / "1.log");
  }

  /// Returns the number of batches, or the name of the fault.
  std::string read(const std::string& content) const {
    auto in = open(content);
    if (!in)
      return std::string{to_string(in.error().what)};
    for (auto count = 0;; ++count)
      if (const auto x = in->next(); !x || !*x)
        return x ? std::to_string(count)
                 : std::string{to_string(x.error().what)};
  }

  static bool is_decoded(const batch& x) {
    const auto frame = frame_of(x);
    return static_cast<bool>(
      decode_batch(byte_span{frame}.subspan(frame_head_bytes)));
  }

  test::temp_folder folder;
  test::entry_maker make;
  segment_header header{"00000000000000aa", 1, "uuid", 800, {1, 1}};
  batch first{.time_ms = 1'000};
  batch second{.time_ms = 2'000, .end = batch_end::gap};
  std::string bytes{segment_magic};
  /// Where each frame ends.
  std::vector<std::size_t> ends;
};

} // namespace

TEST_F(segment_reader_test, returns_what_was_written) {
  auto in = *open(bytes);
  EXPECT_EQ(in.header(), header);
  const auto x = **in.next();
  EXPECT_EQ(x.time_ms, 1'000U);
  ASSERT_EQ(x.runs.size(), 1U);
  EXPECT_EQ(x.runs[0].time_ms, 900U);
  EXPECT_EQ(as_text(x.runs[0].records.at(1).span()),
            as_text(first.runs[0].records[1].span()));
  EXPECT_EQ(x.digests, first.digests);
  EXPECT_EQ(x.files, first.files);
  EXPECT_EQ((**in.next()).end, batch_end::gap);
  EXPECT_FALSE(*in.next());
  EXPECT_EQ(in.last(), (group_indexes{1, 4}));
}

TEST_F(segment_reader_test, takes_a_torn_frame_for_the_end) {
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    const auto whole = size < ends[1] ? "0" : "1";
    const auto part = bytes.substr(0, size);
    EXPECT_EQ(read(part), size < ends[0] ? to_string(fault::not_found) : whole)
      << size;
    // The lost end of a frame can consist of zeros anyway.
    if (size >= ends[0] && bytes[size] != 0)
      EXPECT_EQ(read(part + std::string(4'096, '\0')), whole) << size;
  }
}

TEST_F(segment_reader_test, notices_each_changed_byte) {
  for (auto at = segment_magic.size(); at < bytes.size(); ++at) {
    auto changed = bytes;
    changed[at] ^= 0x10;
    EXPECT_NE(read(changed), "2") << at;
    if (at >= ends[0] + 4 && at < ends[1])
      EXPECT_EQ(read(changed), to_string(fault::corrupt)) << at;
  }
}

TEST_F(segment_reader_test, never_takes_a_changed_size_for_the_end) {
  for (const auto frame : {ends[0], ends[1]})
    for (auto at = frame; at < frame + 4; ++at) {
      auto changed = bytes;
      changed[at] ^= 0x01;
      EXPECT_EQ(read(changed), to_string(fault::corrupt)) << at;
    }
}

TEST_F(segment_reader_test, names_a_later_version_and_another_file) {
  EXPECT_EQ(read("jindou-log 2\n"), to_string(fault::newer_schema));
  EXPECT_EQ(read("another kind of file"), to_string(fault::corrupt));
}

TEST_F(segment_reader_test, rejects_a_batch_out_of_order) {
  append(frame_of(second));
  EXPECT_EQ(read(bytes), to_string(fault::corrupt));
}

TEST_F(segment_reader_test, rejects_a_misplaced_record_and_a_path_as_key) {
  EXPECT_TRUE(is_decoded(first));
  auto x = first;
  x.files[0].key = "../../store.db";
  EXPECT_FALSE(is_decoded(x));
  x = first;
  ++x.runs[0].first;
  EXPECT_FALSE(is_decoded(x));
  x = first;
  x.runs[0].group = 0;
  EXPECT_FALSE(is_decoded(x));
}

} // namespace jindou::storage::backup_log
