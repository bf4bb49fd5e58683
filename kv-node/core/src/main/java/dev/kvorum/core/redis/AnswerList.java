package dev.kvorum.core.redis;

import dev.kvorum.core.resp.Answer;

/** Collects an answer with any number of elements. One of the last three methods ends it. */
public interface AnswerList {

    void add(Answer element);

    Answer array();

    Answer members();

    Answer pairs();
}
