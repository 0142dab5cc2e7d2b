#include "app/simulation/session/answers.h"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <utility>

#include "app/simulation/session/recording.h"
#include "app/simulation/session/records.h"
#include "app/support/files/deflate.h"
#include "recording.pb.h"

namespace session {
namespace {

// The target size of a record before compression. A single long call may exceed it.
constexpr std::size_t kRecordOf = 4 << 20;
// The size limit for one record after decompression. No single call or answer is longer than this.
constexpr std::size_t kMostInRecord = 256 << 20;

Error damaged(std::string what) { return {Code::kCorruption, std::move(what)}; }

// Estimates the memory overhead of a record's calls and printed lines, without decoding them. A
// call that takes two bytes in the file can take a hundred times as much in memory.
std::uint64_t bytes_beside_texts(const std::string& calls) {
  using google::protobuf::internal::WireFormatLite;
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const std::uint8_t*>(calls.data()),
                                            static_cast<int>(calls.size()));
  const auto text = [](int field) {
    return WireFormatLite::MakeTag(field, WireFormatLite::WIRETYPE_LENGTH_DELIMITED);
  };
  const std::uint32_t call = text(recording::Calls::kCallsFieldNumber);
  const std::uint32_t line = text(recording::Call::kPrintedFieldNumber);
  std::uint64_t bytes = 0;
  // Read the fields inside each call as if they were top-level fields. This works because none of
  // them has the same tag as a call.
  while (const std::uint32_t tag = in.ReadTag()) {
    std::uint32_t length = 0;
    if (tag == call) bytes += kBytesOfCall;
    if (tag == line) bytes += kBytesOfLine;
    if (tag == call ? !in.ReadVarint32(&length) : !WireFormatLite::SkipField(&in, tag)) break;
  }
  return bytes;
}

}  // namespace

std::string encode_answers(const own::Program& program, std::size_t from) {
  std::string out;
  const std::deque<own::Step>& steps = program.steps();
  // Write one record even if there are no calls, so that the recording names the program.
  bool first = from == 0;
  while (first || from < steps.size()) {
    recording::Calls calls;
    std::size_t bytes = 0;
    for (; from < steps.size() && bytes < kRecordOf; ++from) {
      const own::Step& step = steps[from];
      recording::Call* call = calls.add_calls();
      call->set_node(step.node.value);
      call->set_before(step.before == nullptr ? 0 : from - step.before->place);
      call->set_call(step.call);
      call->set_answer(step.answer);
      for (const std::string& line : step.printed) {
        call->add_printed(line);
        bytes += line.size();
      }
      call->set_failure(step.failure);
      call->set_not_repeated(step.not_repeated);
      bytes += step.call.size() + step.answer.size();
    }
    recording::Answers answers;
    if (first) answers.set_command(program.command());
    answers.set_calls(files::deflated(calls.SerializeAsString()));
    out += encode_record(RecordType::kAnswers, answers.SerializeAsString());
    first = false;
  }
  return out;
}

Status decode_answers(std::string_view body, std::shared_ptr<own::Program>& program,
                      std::uint64_t& bytes) {
  recording::Answers answers;
  if (!answers.ParseFromArray(body.data(), static_cast<int>(body.size()))) {
    return damaged("answers that cannot be decoded");
  }
  const auto plain = files::inflated(answers.calls(), kMostInRecord);
  if (!plain) return damaged("answers that cannot be unpacked, or not into 256 MiB");
  bytes += plain->size() + bytes_beside_texts(*plain);
  if (bytes > kMaxAnswerBytes) return damaged("answers that take more than 1 GiB");
  recording::Calls calls;
  if (!calls.ParseFromString(*plain)) return damaged("answers that cannot be decoded");
  if (!program) program = own::Program::of_recording(answers.command());
  for (const recording::Call& call : calls.calls()) {
    const std::size_t known = program->steps().size();
    const std::uint64_t back = call.before();
    if (call.node() == 0 || call.node() > sim::kMaxNodes || back > known) {
      return damaged("an answer of no node, or to no call");
    }
    own::Step step;
    step.before = back == 0 ? nullptr : &program->steps()[known - back];
    step.node = {call.node()};
    step.call = call.call();
    step.answer = call.answer();
    step.printed.assign(call.printed().begin(), call.printed().end());
    step.failure = call.failure();
    step.not_repeated = call.not_repeated();
    if (step.before != nullptr && step.before->node != step.node) {
      return damaged("an answer that follows one of another node");
    }
    program->add_known(std::move(step));
  }
  return ok();
}

}  // namespace session
